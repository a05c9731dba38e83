import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultNames } from '../../lab/faults/faults.ts';
import { scenarioAt } from '../conformance/scenario.fixture.ts';
import { gateFaults, omittedGateFaultLines } from './gate-faults.ts';
import type { ScenarioResult, Verdict } from './types.ts';
import { runRemarks } from './verdict.ts';
import { auditNotes } from '../../lab/run/notes.ts';

function result(id: string, verdict: Verdict, planned: readonly string[], injected: readonly string[]): ScenarioResult {
  const observations = [{ what: auditNotes.faults, value: injected.join(), text: '', atMs: 0 }];
  return { ...scenarioAt('features/a.feature', 1, verdict), id, plannedFaults: planned, observations };
}

const complete = result('all', 'pass', gateFaults, gateFaults);
const impossible = omittedGateFaultLines([complete], false);
const missing = (scenarios: readonly ScenarioResult[], isShard: boolean) =>
  omittedGateFaultLines(scenarios, isShard).filter((line) => !impossible.includes(line));

test('each fault of a broker is required of the gate, or named as impossible', () => {
  for (const pair of faultNames.flatMap((fault) => [`master ${fault}`, `slave ${fault}`]))
    assert.notEqual(gateFaults.includes(pair), impossible.join().includes(pair), pair);
});

test('faults after the step at which a known issue ended a scenario are left out, unless another scenario has them', () => {
  const planned = ['slave paused', 'master paused', 'master killed'];
  const ended = { ...result('early', 'deviates', planned, ['slave paused']), knownIssues: ['a-bug'] };
  assert.deepEqual(missing([ended], true), ['master killed, master paused: early ended earlier, with a-bug.']);
  assert.deepEqual(missing([ended, result('other', 'pass', [], ['master killed', 'master paused'])], true), []);
});

test('a fault of a scenario without a verdict does not count', () => {
  const scenarios = [result('open', 'inconclusive', ['namesrv killed'], ['namesrv killed'])];
  assert.deepEqual(missing(scenarios, true), ['namesrv killed: open was inconclusive.']);
});

test('a whole run also names the faults that none of its scenarios has', () => {
  const others = gateFaults.filter((pair) => pair !== 'controller paused');
  const scenarios = [result('most', 'pass', others, others)];
  assert.deepEqual(missing(scenarios, false), ['controller paused: no finished scenario has it.']);
  assert.deepEqual(missing(scenarios, true), []);
});

test('an interrupted shard names every fault that it has not injected', () => {
  const report = {
    scenarios: [result('one', 'pass', [], [])],
    selection: { features: [], tags: '@gate' },
    shard: { index: 1, of: 4 },
  };
  assert.match(runRemarks({ ...report, left: 1 }), /namesrv killed.*: no finished scenario has it/);
  assert.doesNotMatch(runRemarks(report), /namesrv killed/);
});

test('only the summary of a gate names them, and not that of an older report', () => {
  const isNamed = (tags: string | null, scenario: ScenarioResult) =>
    runRemarks({ scenarios: [scenario], selection: { features: ['features'], tags }, shard: null }).includes(
      `left out:\n- ${impossible[0]}`,
    );
  assert.deepEqual(
    [isNamed('@gate', complete), isNamed(null, complete), isNamed('@gate', scenarioAt('features/a.feature', 1))],
    [true, false, false],
  );
});
