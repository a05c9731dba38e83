import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { GoldenScenario } from '../../../dev/golden-logs/injections.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import { signatures } from '../diagnosis/signatures.ts';
import { explain, type Incident } from '../explain.ts';
import { scenarioCauses, wrongCauses } from './injected-causes.fixture.ts';
import { explainFiles, verdicts } from './text.fixture.ts';

const golden = path.join(projectRoot, 'golden/scenarios');
const { target, scenarios } = JSON.parse(readFileSync(path.join(golden, 'injected.json'), 'utf8')) as {
  target: string;
  scenarios: GoldenScenario[];
};

const incidents = new Map<string, Incident>();
for (const { id, logs } of scenarios)
  incidents.set(id, await explainFiles({ 'logs.tar': brotliDecompressSync(readFileSync(path.join(golden, logs))) }));

for (const scenario of scenarios)
  test(`on the logs of ${scenario.id}, explain names what happened or nothing`, () => {
    const incident = incidents.get(scenario.id)!;
    assert.deepEqual([incident.problems, incident.recognizedFiles > 0], [[], true]);
    assert.deepEqual(wrongCauses(incident, scenario), []);
  });

test('every scenario has its causes written down, as existing signatures or candidates', () => {
  assert.deepEqual(new Set(Object.keys(scenarioCauses)), new Set(incidents.keys()));
  const ids = new Set(
    signatures().flatMap(({ id, candidates }) => candidates.map((candidate) => `${id}/${candidate.id}`).concat(id)),
  );
  const unknown = Object.values(scenarioCauses).flatMap((cause) => cause.signatures.filter((id) => !ids.has(id)));
  assert.deepEqual(unknown, []);
});

test('a cause and a failover are judged wrong for a scenario in which nothing was injected', () => {
  const idle = scenarios.find(({ id }) => id === 'controller-default/controllerType')!;
  const judged = (id: string) => wrongCauses(incidents.get(id)!, idle).join('\n');
  assert.match(judged('no-role-refuses-sends'), /^the first cause is controller-address-empty/);
  assert.match(judged('single-controller-failover'), /^a failover is attributed to /);
});

test('the same epoch with two start offsets shows that the master has resumed it', () => {
  assert.equal(incidents.get('killed-slave-rejoins')!.causes[0]!.verdict.shown?.id, 'resumed-epoch');
});

test('a consume queue that is out of step after a crash is a symptom, and not the likely cause', () => {
  assert.deepEqual(verdicts(incidents.get('killed-after-truncation')!), [
    'queue-out-of-step: possible',
    'consumer-offset-moved: likely',
  ]);
});

test('a broker whose log ends before it names its group does not leave its replica alone', () => {
  const { otherFindings } = incidents.get('controller-default/controllerType')!;
  assert.ok(!otherFindings.some(({ rule }) => rule.id === 'D93'));
});

test('a signature is marked as seen in healthy clusters only if a clean failover, or a scenario that passed, has logged its text', async () => {
  const results = recordedRuns().flatMap((run) => (run.target === target ? run.results : []));
  const isHealthy = (id: string) => {
    const scenarioResults = results.filter(({ scenario }) => scenario === id);
    return (
      scenarioResults.length > 0 &&
      scenarioResults.every(({ verdict, loss }) => verdict === 'pass' && loss === undefined)
    );
  };
  const failovers = await Promise.all(
    ['4.9.7', '4.9.7-dledger', '5.1.4', '5.3.3'].map((release) =>
      explain([path.join(golden, '../logs', release)], null),
    ),
  );
  const logged = [...failovers, ...[...incidents].flatMap(([id, incident]) => (isHealthy(id) ? [incident] : []))]
    .flatMap(({ causes, notices }) => [causes, notices].flat())
    .flatMap((root) => root.consequences.concat(root).map(({ signature }) => signature));
  // Compare signatures by their first fragment, because those that share it are variants of one log line, such as for
  // different ports.
  const texts = new Set(logged.map(({ fragments }) => fragments[0]?.text));
  const unseen = signatures().filter(
    ({ transient, fragments }) => transient === 'seen' && !texts.has(fragments[0]!.text),
  );
  unseen.push(...signatures().filter((signature) => signature.seenHealthy === true && !logged.includes(signature)));
  assert.deepEqual(
    unseen.map(({ id }) => id),
    [],
  );
});
