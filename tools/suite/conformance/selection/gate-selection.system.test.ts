// The rules by which scenarios get the tag @gate. docs/ci.md states them for users.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { triggerScenarios } from '../../../lab/audit/loss-triggers.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { type HarmLevel, type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { sourcePatches } from '../../../model/known-issues/patches.ts';
import { publishedReleases } from '../../published/standing.ts';
import { gateFaults, gateTag, plannedFaultsOf } from '../../report/gate-faults.ts';
import { describeScenarios } from './describe.ts';
import { selectScenarios } from './select-scenarios.ts';
import { stepsWithTraits } from '../runner/step-library.ts';
import { loadStepsWithoutRun } from '../steps/step-list.ts';

const library = await loadStepsWithoutRun();
const selected = await selectScenarios(['features'], gateTag);
const traitsOfEach = selected.map((scenario) => stepsWithTraits(scenario, library));
const gate = describeScenarios(selected, traitsOfEach, readProfile('tuned'));

function withoutProofInGate(issues: readonly KnownIssue[]): string[] {
  const isInGate = (proof: string) => gate.some(({ id }) => id === proof || id?.startsWith(`${proof}/`));
  return issues.flatMap(({ id, proof }) => (proof && !isInGate(proof.scenario) ? `${id}: ${proof.scenario}` : []));
}

test('the gate has every kind of fault on every role', () => {
  const planned = gate.flatMap(({ traits }) => plannedFaultsOf(traits));
  assert.deepEqual(
    gateFaults.filter((pair) => !planned.includes(pair)),
    [],
  );
});

test('the gate has the scenario of each upstream fix in the track record that ended a loss or an outage', () => {
  const others: readonly HarmLevel[] = ['exposed', 'doubled', 'untidy'];
  const fixes = knownIssues().filter(({ upstream, fixed, harm }) => upstream && fixed && !others.includes(harm));
  assert.deepEqual(withoutProofInGate(fixes), []);
});

test('the gate has the proof of each known loss, and of each source patch', () => {
  const patched = sourcePatches().flatMap(({ fixes }) => fixes);
  const issues = knownIssues().filter(({ id, harm }) => harm === 'lost' || patched.includes(id));
  assert.deepEqual(withoutProofInGate(issues), []);
});

test('the gate has a scenario for each fault that the final audit avoids on some release', () => {
  const ids = gate.map(({ id }) => id!.split('/')[0]);
  assert.deepEqual(
    Object.values(triggerScenarios).filter((id) => !ids.includes(id)),
    [],
  );
});

test('each published baseline has a result for every scenario of the gate', () => {
  const lacking = publishedReleases().flatMap(({ release, standings }) =>
    gate.flatMap(({ id }) => (standings.get(id!)?.results.length ? [] : `${release}: ${id}`)),
  );
  assert.deepEqual(lacking, []);
});

test('the gate runs classic replication, both kinds of controller and the NameServer of the tested release', () => {
  const topologies = gate.flatMap(({ topology }) => topology ?? []);
  const groups = topologies.flatMap(({ brokers }) => brokers);
  const controllers = topologies.flatMap((topology) => topology.controllers).map(({ config }) => config.controllerType);
  assert.ok(groups.some(({ roles, release }) => roles === 'fixed' && release === 'new'));
  assert.deepEqual(new Set(controllers), new Set([undefined, 'jRaft']));
  assert.ok(topologies.some(({ namesrvs }) => namesrvs.every(({ release }) => release === 'new')));
});

test('the gate replaces a master in each storage mode', () => {
  const failovers = gate.filter(({ traits }) => plannedFaultsOf(traits).includes('master killed'));
  const ofSteps = failovers.flatMap(({ traits }) => traits).map(({ settings }) => settings);
  const ofTopologies = failovers.map(({ topology }) => topology?.brokers[0]?.config);
  const settings = [...ofSteps, ...ofTopologies].flatMap((settings = {}) => Object.entries(settings));
  const used = settings.map(([key, value]) => `${key}=${String(value)}`);
  const modes = ['transientStorePoolEnable=true', 'flushDiskType=SYNC_FLUSH', 'storeType=defaultRocksDB'];
  assert.deepEqual(
    modes.filter((mode) => !used.includes(mode)),
    [],
  );
});
