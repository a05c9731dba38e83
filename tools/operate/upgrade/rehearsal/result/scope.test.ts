import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PlanStepResult } from '../../../../lab/upgrade/run/plan-result.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { rehearsalScopeOf } from './scope.ts';

const script = Array.from({ length: 3 }, () => ({}) as ScriptStep);
const run = (...outcomes: PlanStepResult['outcome'][]) => ({
  steps: outcomes.map((outcome) => ({ outcome }) as PlanStepResult),
});
const between = (from: string, to: string) => ({
  from: parseOneTarget(from),
  to: parseOneTarget(to),
  stores: new Map(),
});

test('a rehearsal on the reference server lists Apache RocketMQ as not rehearsed', () => {
  const wayBack = { ms: 1, failure: null, messageCheck: null };
  const result = { script, run: run('held', 'held', 'held'), failover: null, wayBack };
  const [rehearsed, missing] = rehearsalScopeOf(between('reference:old', 'reference:new'), result);
  assert.equal(rehearsed, 'Rehearsed on this machine, with the reference server: all 3 steps; the rollback.');
  assert.match(
    missing,
    /^Not rehearsed: Apache RocketMQ 4\.9\.7 and 5\.3\.3; a trial failover; the cost of failures; your own messages/,
  );
});

test('a rehearsal that stops early names the steps that it did not reach', () => {
  const result = { script, run: run('held', 'refused'), failover: null, wayBack: null };
  const [rehearsed, missing] = rehearsalScopeOf(between('4.9.7', '5.5.1'), result);
  assert.match(rehearsed, /with Apache RocketMQ 4\.9\.7 and Apache RocketMQ 5\.5\.1: 1 of the 3 steps\.$/);
  assert.match(missing, /^Not rehearsed: the steps from 2 on; a trial failover; the cost of failures; the rollback; /);
});
