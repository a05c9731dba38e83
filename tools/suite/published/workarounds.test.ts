import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDefaultInAnyRelease } from '../../../reference-impl/config/key-table.ts';
import { findKeySpec } from '../../../reference-impl/config/keys-at.ts';
import { type SettingTrial, settingTrials } from '../../model/known-issues/advice-basis.ts';
import { evidenceOf, isWorkaroundProven } from '../../model/known-issues/evidence.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  isResultOfRelease,
  type RecordedResult,
  recordedRuns,
  showsIssue,
} from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario, scenariosWithId } from '../report/scenarios/scenario-ids.ts';
import { roles } from '../../lab/settings/role.ts';

/** The steps as one text, with each row of a table as `key=value`. */
const textOf = ({ steps }: DefinedScenario) =>
  steps
    .flatMap(({ text, argument }) =>
      [text].concat((argument?.dataTable?.rows ?? []).map(({ cells }) => cells.map(({ value }) => value).join('='))),
    )
    .join('\n');

/** Steps give the role of a fixed master without its key, as in "a SYNC_MASTER with a slave". */
const sets = (scenario: DefinedScenario, [key, value]: [string, unknown]) =>
  textOf(scenario).includes(key === 'brokerRole' ? `a ${String(value)} ` : `${key}=${String(value)}`);

/** The published results of a scenario on real processes of a stock release. */
function resultsOn(release: string, scenario: string): RecordedResult[] {
  return recordedRuns()
    .filter((run) => run.release === release && run.role === undefined)
    .flatMap(({ results }) => results)
    .filter((result) => result.scenario === scenario && isResultOfRelease(release, result));
}

function passedOn(release: string, scenario: string): boolean {
  const results = resultsOn(release, scenario);
  const isClean = ({ verdict, loss, allowed = 0 }: RecordedResult) => verdict === 'pass' && !loss && allowed === 0;
  return results.length > 0 && results.every(isClean);
}

/** Returns the reasons, if any, why a trial fails to prove its settings on the newest release that has results. */
function objectionsToTrial(trial: SettingTrial): string[] {
  const { release } = recordedRuns()[0]!;
  const [without] = scenariosWithId(trial.without) as [DefinedScenario];
  const [withSettings] = scenariosWithId(trial.with) as [DefinedScenario];
  const settings = Object.entries(trial.settings);
  const hasStep = ({ steps }: DefinedScenario, text?: string) => steps.some((step) => step.text === text);
  const faults = without.steps.filter(({ type }) => String(type) === 'Action');
  const showsHarm = ({ verdict, allowed = 0 }: RecordedResult) =>
    trial.harmStep === undefined ? allowed > 0 : verdict === 'pass' && hasStep(without, trial.harmStep);
  return [
    !resultsOn(release, trial.without).some(showsHarm) && 'no harm without',
    !passedOn(release, trial.with) && 'no clean run',
    !settings.every((pair) => sets(withSettings, pair) && !sets(without, pair)) && 'other settings',
    !faults.every(({ text }) => hasStep(withSettings, text)) && 'no provocation',
    hasStep(withSettings, trial.harmStep) && 'the same harm with',
  ].filter((objection) => objection !== false);
}

/**
 * Returns the reasons, if any, why the scenario in `avoid.proof` fails to prove that the workaround prevents the issue.
 */
function objectionsTo(issue: KnownIssue): string[] {
  const { id, role, avoid, proof } = issue;
  const [trial] = scenariosWithId(avoid!.proof!) as [DefinedScenario];
  const settings = Object.entries(avoid!.settings!);
  const provocation = scenariosWithId(proof!.scenario)[0]!.steps.filter(({ type }) => String(type) === 'Action');
  const keepsDefault = ([key, value]: [string, unknown]) =>
    isDefaultInAnyRelease(findKeySpec(role, key)!, String(value)) &&
    !textOf(trial).includes(key) &&
    !textOf(trial).includes(String(issue.hits.settings[key]));
  const withSettings = new Set(
    builtInScenarios().flatMap((scenario) => (settings.every((pair) => sets(scenario, pair)) ? [scenario.id] : [])),
  );
  const recurs = recordedRuns().some(({ results }) =>
    results.some((result) => withSettings.has(result.scenario) && showsIssue(result, id)),
  );
  return [
    !isWorkaroundProven(issue) && 'no clean run',
    !settings.every((pair) => sets(trial, pair) || keepsDefault(pair)) && 'other settings',
    !provocation.every(({ text }) => trial.steps.some((step) => step.text === text)) && 'no provocation',
    recurs && 'seen with these settings',
    !evidenceOf(issue).releases.some((release) => passedOn(release, avoid!.proof!)) && 'no release has both runs',
    evidenceOf(issue).level !== 'reproduced' && 'no failed run',
  ].filter((objection) => objection !== false);
}

test('the proof of a workaround provokes the issue with its settings, and passed on an affected release', () => {
  const proven = knownIssues().filter(({ avoid }) => avoid?.proof !== undefined);
  assert.ok(proven.length > 0);
  for (const issue of proven) assert.deepEqual(objectionsTo(issue), [], issue.id);
});

test('a workaround that was only tried lacks nothing for a proof but clean runs', () => {
  const tried = knownIssues().filter(({ avoid }) => avoid?.triedIn !== undefined);
  assert.ok(tried.length > 0);
  for (const issue of tried) {
    const asProof = { ...issue, avoid: { ...issue.avoid!, proof: issue.avoid!.triedIn! } };
    assert.equal(isWorkaroundProven(issue), false, issue.id);
    assert.deepEqual(objectionsTo(asProof), ['no clean run'], issue.id);
  }
});

test('naming a scenario does not prove a workaround', () => {
  const issue = knownIssues().find(({ id }) => id === 'lone-master-acknowledges')!;
  const objections = (proof: string) => objectionsTo({ ...issue, avoid: { ...issue.avoid!, proof } });
  assert.equal(isWorkaroundProven(issue), false);
  assert.ok(objections('min-in-sync-refuses').includes('no provocation'));
  assert.deepEqual(objections('master-replaced/disconnected').slice(0, 2), ['no clean run', 'other settings']);
});

test('each trial has a published run that shows the harm without its settings, and clean runs with them', () => {
  for (const [id, trial] of Object.entries(settingTrials())) assert.deepEqual(objectionsToTrial(trial), [], id);
});

test('naming two scenarios does not prove a setting', () => {
  const trial = settingTrials()['all-ack']!;
  assert.ok(objectionsToTrial({ ...trial, without: 'in-sync-replicas-majority' }).includes('no harm without'));
  assert.deepEqual(objectionsToTrial({ ...trial, with: trial.without }), ['no clean run', 'other settings']);
  assert.deepEqual(objectionsToTrial({ ...trial, with: 'all-ack-ignores-in-sync-replicas' }), ['no provocation']);
});

test('a workaround that names a setting has one mark of its evidence', () => {
  const isKey = (word: string) => roles.some((role) => findKeySpec(role, word) !== undefined);
  for (const { id, avoid } of knownIssues()) {
    if (avoid === null) continue;
    const namesSetting = avoid.settings !== undefined || (avoid.text.match(/\b[a-z]+[A-Z]\w+/g) ?? []).some(isKey);
    const marks = [avoid.proof, avoid.triedIn, avoid.fromSource].filter((mark) => mark !== undefined);
    if (namesSetting) assert.equal(marks.length, 1, id);
  }
});
