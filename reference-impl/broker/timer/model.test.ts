import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { seededRandom } from '../../base/random.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { TestTimer } from './timer.fixture.ts';

interface Sent {
  readonly key: string;
  readonly dueMs: number;
  /** How often the message is sent with the same key. Every copy must be delivered. */
  readonly copies: number;
  recalled: boolean;
}

const seeds = testVariants(Array.from({ length: 60 }, (_, i) => i));

test('a timer that is randomly restarted, killed, demoted and paused delivers every message exactly once', async (t) => {
  for (const seed of seeds) await play(t, seed);
});

async function play(t: TestContext, seed: number): Promise<void> {
  const random = seededRandom(seed);
  const sent: Sent[] = [];
  let lab = await TestTimer.open(t);
  const furthestMs = [3000, 20_000, 200_000_000][random.int(3)]!;
  for (let step = 0; step < 60; step++) {
    const dice = random.int(20);
    if (dice < 9) {
      const delayMs = 1 + random.int(furthestMs);
      const message = { key: `m${sent.length}`, dueMs: lab.clock.nowMs() + delayMs, copies: 1 + random.int(2) };
      for (let copy = 0; copy < message.copies; copy++) lab.put(message.key, delayMs);
      sent.push({ ...message, recalled: false });
    } else if (dice < 11) {
      // Do not recall a message that is due soon, since it may already be delivered.
      const message = sent.findLast(({ dueMs }) => dueMs > lab.clock.nowMs() + 1000);
      if (message === undefined) continue;
      const named = random.int(2) === 0 ? message.key : `TopicA+${message.key}`;
      lab.put(message.key, message.dueMs - lab.clock.nowMs(), { TIMER_DEL_UNIQKEY: named });
      message.recalled = true;
    } else if (dice < 16) lab.pass(random.int(3000));
    else if (dice < 17) lab.clock.advance(random.int(furthestMs));
    else if (dice < 18) lab.isSlave = !lab.isSlave;
    else lab = dice < 19 ? await lab.killed() : await lab.restarted();
  }
  lab.isSlave = false;
  for (let passed = 0; passed < 4; passed++) {
    lab.clock.advance(furthestMs);
    lab.pass(3000);
  }
  const expected = sent.flatMap(({ key, copies, recalled }) => (recalled ? [] : Array<string>(copies).fill(key)));
  assert.deepEqual(lab.keys().toSorted(), expected.toSorted(), `seed ${seed}`);
  for (const { key, atMs } of lab.delivered()) {
    const { dueMs } = sent.find((message) => message.key === key)!;
    assert.ok(atMs >= dueMs, `seed ${seed}: ${key} came ${dueMs - atMs} ms early`);
  }
  await lab.stop();
}
