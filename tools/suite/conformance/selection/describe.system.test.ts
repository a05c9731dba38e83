import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { builtInScenarios, type DefinedScenario, scenariosOfFile } from '../../report/scenarios/scenario-ids.ts';
import { describeScenarios, type DescribedScenario } from './describe.ts';
import { eligibleForEndings, planEndings } from './ending-plan.ts';
import { loadSteps, stepsWithTraits } from '../runner/step-library.ts';
import { listSteps } from '../steps/step-list.ts';

// Sets the environment in which steps can be loaded.
await listSteps();
const library = await loadSteps();

function describeAll(scenarios: readonly DefinedScenario[]): DescribedScenario[] {
  return describeScenarios(
    scenarios,
    scenarios.map((scenario) => stepsWithTraits(scenario, library)),
    readProfile('tuned'),
  );
}

function endingsById(scenarios: readonly DescribedScenario[], seed = 1): Map<string, string> {
  const plan = planEndings(scenarios, seed, new Set());
  const assigned = scenarios.filter((scenario) => scenarioLocationKey(scenario) in plan);
  return new Map(assigned.map((scenario) => [scenario.id!, plan[scenarioLocationKey(scenario)]!.ending]));
}

const all = describeAll(builtInScenarios());

test('endings depend on ids and the seed, not on lines, titles or order', () => {
  const edited = all.map((scenario) => ({ ...scenario, line: scenario.line + 3, name: `${scenario.name}!` })).reverse();
  assert.deepEqual(endingsById(edited), endingsById(all));
  assert.notDeepEqual(endingsById(all, 2), endingsById(all));
  assert.equal(new Set(endingsById(all).values()).size, 3);
});

test('a scenario that runs alone has an ending, the same as in a whole run', () => {
  const whole = endingsById(all);
  assert.ok(whole.size < all.length / 2);
  for (const scenario of all) {
    const alone = endingsById([scenario]).get(scenario.id!);
    assert.equal(alone, whole.get(scenario.id!) ?? alone ?? 'some ending', scenario.id);
  }
});

test('an @ending tag applies with every seed, and a misspelled ending is rejected', () => {
  for (const seed of [1, 2, 3]) assert.equal(endingsById(all, seed).get('master-replaced/killed'), 'killed');
  const misspelled = { ...all.find(({ id }) => id === 'five-failovers')!, tags: ['@ending:kiled'] };
  assert.throws(() => endingsById([misspelled]), /epochs\.feature:\d+: there is no ending "kiled"/);
});

test('every scenario declares its cluster, and lost sites, cut links, changes of master and lost data are faults', () => {
  const undeclared = all.filter(
    ({ traits }) => !traits.some((trait) => trait.topology ?? trait.plan ?? trait.clusterFiles),
  );
  assert.deepEqual(
    undeclared.map(({ id }) => id),
    [],
  );
  const ended = endingsById(all);
  const faults = all.flatMap(({ id, traits }) => (ended.has(id!) ? traits.flatMap((trait) => trait.faults ?? []) : []));
  const followed = new Set(faults.map(({ on, what }) => `${on} ${what}`));
  for (const fault of ['area lost', 'network cut between sites', 'master replaced repeatedly', 'slave loseData'])
    assert.ok(followed.has(fault), fault);
});

test('the hash of a scenario covers its tables and the files that it names, and not its line, title or comments', async () => {
  await using folder = await temporaryFolder();
  const write = (name: string, text: string) => writeFileSync(path.join(folder.path, name), text);
  mkdirSync(path.join(folder.path, 'conf'));
  const hashes = ({ comment = '', title = 'a', value = true, replicas = 2, port = 1 }) => {
    write(
      't.yaml',
      `namesrvs: [{ release: new }]\nbrokers: [{ group: a, release: new, roles: fixed, replicas: ${replicas} }]`,
    );
    write('conf/broker.conf', `listenPort=${port}`);
    const table = `Given brokers with the settings\n| allAckInSyncStateSet | ${value} |`;
    write(
      'x.feature',
      `Feature: x${comment}\nScenario: ${title}\n${table}\nAnd the topology "t.yaml"\nScenario: b\nGiven the cluster in "conf"`,
    );
    return describeAll(scenariosOfFile(path.join(folder.path, 'x.feature'))).map(({ hash }) => hash);
  };
  const before = hashes({});
  const changed = (edit: object) => hashes(edit).map((hash, i) => hash !== before[i]);
  assert.deepEqual(changed({ comment: '\n# moves every line', title: 'reworded' }), [false, false]);
  assert.deepEqual(changed({ value: false }), [true, false]);
  assert.deepEqual(changed({ replicas: 3 }), [true, false]);
  assert.deepEqual(changed({ port: 2 }), [false, true]);
});

test('the tag @guide changes no hash and no ending of a whole run, and selecting it leaves the endings out', () => {
  const untagged = describeAll(
    all.map((scenario) => Object.assign({}, scenario, { tags: scenario.tags.filter((tag) => tag !== '@guide') })),
  );
  assert.deepEqual(
    untagged.map(({ hash }) => hash),
    all.map(({ hash }) => hash),
  );
  assert.deepEqual(endingsById(eligibleForEndings(all, null)), endingsById(untagged));
  const guide = all.filter(({ tags }) => tags.includes('@guide'));
  assert.notEqual(endingsById(guide).size, 0);
  assert.equal(endingsById(eligibleForEndings(guide, '@guide')).size, 0);
});
