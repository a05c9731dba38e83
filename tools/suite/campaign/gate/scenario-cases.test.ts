import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioCases } from './scenario-cases.ts';

test("a scenario's replay is simulated, and has the seed of its attempt", async () => {
  const cases = await scenarioCases(
    { target: 'apache:5.5.1' },
    (id, { simulated, seed }) => `${id} ${simulated} ${seed}`,
  );
  const replays = [0, 1].map((attempt) => cases.get('timers-due-while-replication-stalls')!.replay(attempt, ''));
  assert.match(replays[0]!, /stalls true \d+$/);
  assert.notEqual(replays[0], replays[1]);
});
