import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt } from '../../judge/history/ledger.ts';
import type { PlanAction } from '../action.ts';
import { countPlannedRefusals, type StepTime } from './planned-stops.ts';
import type { ScriptStep } from './script.ts';
import type { SiteMember } from '../site.ts';
import { verbs } from '../verbs/verbs.ts';

const [master, slave] = ['b0', 'b1'].map((name) => ({ name, group: 'a' }) as SiteMember);
const masters = new Map([['a', master!]]);

function time(fromMs: number, verb: PlanAction['verb'], member: SiteMember, after: ScriptStep['after'] = []): StepTime {
  const step = { effects: verbs[verb].effects, members: [member], groups: ['a'], after } as unknown as ScriptStep;
  return { step, fromMs, untilMs: fromMs + 100 };
}

const refusedAt = (sentMs: number, brokerName = 'a') => ({ outcome: 'refused', sentMs, brokerName }) as SendAttempt;

test("rejected sends count as planned from a group's write stop until it acknowledges again", () => {
  const times = [
    time(10_000, 'stop', slave!),
    time(20_000, 'forbid writes', master!),
    time(30_000, 'stop', master!),
    time(40_000, 'allow writes', master!, ['acknowledged']),
  ];
  const count = (...attempts: SendAttempt[]) => countPlannedRefusals(attempts, times, masters);
  assert.equal(count(refusedAt(10_050)), 0, 'a slave stops no writes');
  assert.equal(count(refusedAt(20_001), refusedAt(40_050), refusedAt(41_050)), 3);
  assert.equal(count(refusedAt(41_200)), 0);
  assert.equal(count(refusedAt(25_000, '')), 1, 'a client that knows no writable group');
  assert.equal(count(refusedAt(25_000, 'b')), 0, 'another group');
  assert.equal(count({ ...refusedAt(25_000), outcome: 'unknown' }), 0);
});

test('a planned write stop that is never lifted lasts to the end of the run', () => {
  assert.equal(countPlannedRefusals([refusedAt(99_000)], [time(1_000, 'stop', master!)], masters), 1);
});
