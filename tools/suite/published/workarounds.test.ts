import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDefault } from '../../../reference-impl/config/key-table.ts';
import { specOf } from '../../../reference-impl/config/keys-at.ts';
import { isWorkaroundProven } from '../../model/known-issues/evidence.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import { recordedRuns, showsIssue } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario, scenariosWithId } from '../report/scenarios/scenario-ids.ts';

/** The steps as one text, with each row of a table as `key=value`. */
const textOf = ({ steps }: DefinedScenario) =>
  steps
    .flatMap(({ text, argument }) =>
      [text].concat((argument?.dataTable?.rows ?? []).map(({ cells }) => cells.map(({ value }) => value).join('='))),
    )
    .join('\n');

const sets = (scenario: DefinedScenario, [key, value]: [string, unknown]) =>
  textOf(scenario).includes(`${key}=${String(value)}`);

/** Returns the reasons, if any, why the scenario in `avoid.proof` fails to prove that the workaround prevents the issue. */
function objectionsTo(issue: KnownIssue): string[] {
  const { id, role, avoid, proof } = issue;
  const [trial] = scenariosWithId(avoid!.proof!) as [DefinedScenario];
  const settings = Object.entries(avoid!.settings!);
  const provocation = scenariosWithId(proof!.scenario)[0]!.steps.filter(({ type }) => String(type) === 'Action');
  const keepsDefault = ([key, value]: [string, unknown]) =>
    isDefault(specOf(role, key)!, String(value)) &&
    !textOf(trial).includes(key) &&
    !textOf(trial).includes(String(issue.hits.settings[key]));
  const withSettings = new Set(
    builtInScenarios().flatMap((one) => (settings.every((pair) => sets(one, pair)) ? [one.id] : [])),
  );
  const recurs = recordedRuns().some(({ results }) =>
    results.some((one) => withSettings.has(one.scenario) && showsIssue(one, id)),
  );
  return [
    !isWorkaroundProven(issue) && 'no clean run',
    !settings.every((pair) => sets(trial, pair) || keepsDefault(pair)) && 'other settings',
    !provocation.every(({ text }) => trial.steps.some((step) => step.text === text)) && 'no provocation',
    recurs && 'seen with these settings',
  ].filter((objection) => objection !== false);
}

test('the proof of a workaround provokes the issue with its settings, and passed on an affected release', () => {
  const proven = knownIssues().filter(({ avoid }) => avoid?.proof !== undefined);
  assert.ok(proven.length > 0);
  for (const issue of proven) assert.deepEqual(objectionsTo(issue), [], issue.id);
});

test('naming a scenario does not prove a workaround', () => {
  const issue = knownIssues().find(({ id }) => id === 'lone-master-acknowledges')!;
  const objections = (proof: string) => objectionsTo({ ...issue, avoid: { ...issue.avoid!, proof } });
  assert.equal(isWorkaroundProven(issue), false);
  assert.ok(objections('min-in-sync-refuses').includes('no provocation'));
  assert.deepEqual(objections('master-replaced/disconnected').slice(0, 2), ['no clean run', 'other settings']);
});
