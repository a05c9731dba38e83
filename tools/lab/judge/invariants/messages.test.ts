import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun, noAcknowledgedLoss } from './correct-run.fixture.ts';
import type { SendAttempt, Delivery } from '../history/ledger.ts';
import {
  checkAtAcknowledgedOffset,
  checkNoUnsentMessages,
  checkOneMessagePerOffset,
  checkOrderWithinQueue,
  storedWithoutResponse,
} from './messages.ts';
import { isAcknowledgedWithOffset } from '../history/rows.ts';
import { checkStoredOnce } from './duplicates.ts';

const runs = fc.record({ seed: fc.integer(), messages: fc.integer({ min: 20, max: 200 }) });

/**
 * Asserts that `check` accepts a correct run, and after `breakIt` reports one violation with the key that `breakIt`
 * returns.
 */
async function sees(
  check: (attempts: SendAttempt[], log: Delivery[]) => { text: string }[],
  breakIt: (attempts: SendAttempt[], log: Delivery[]) => string,
): Promise<void> {
  await fc.assert(
    fc.property(runs, ({ seed, messages }) => {
      const { attempts, log } = correctRun(seed, messages);
      assert.deepEqual(check(attempts, log), []);
      const named = breakIt(attempts, log);
      const found = check(attempts, log);
      assert.equal(found.length, 1);
      assert.match(found[0]!.text, new RegExp(`"${named}"`));
    }),
  );
}

const exactlyOnce = (sends: SendAttempt[], stored: Delivery[]) => checkStoredOnce({ sends, stored });
const firstAcknowledged = (attempts: SendAttempt[]) => attempts.find((row) => row.outcome === 'SEND_OK')!;

test('a lost acknowledged message is reported', async () => {
  await sees(noAcknowledgedLoss, (attempts, log) => {
    const { key } = firstAcknowledged(attempts);
    log.splice(0, log.length, ...log.filter((row) => row.key !== key));
    return key;
  });
});

test('a message stored twice without a retry is reported', async () => {
  await sees(exactlyOnce, (attempts, log) => {
    const single = attempts.find((row) => row.outcome === 'SEND_OK' && row.attemptNo === 1)!;
    const original = log.find((row) => row.key === single.key)!;
    log.push({ ...original, queueOffset: 100_000 });
    return single.key;
  });
});

test('a refused message that is stored is reported', async () => {
  await sees(exactlyOnce, (attempts, log) => {
    const refused = { ...attempts[0]!, key: 'run-p0-refused', outcome: 'refused' as const, queueOffset: null };
    attempts.push(refused);
    log.push({ ...log[0]!, key: refused.key, queueOffset: 100_000 });
    return refused.key;
  });
});

test('an acknowledged message stored at a different offset than acknowledged is reported', async () => {
  const check = (attempts: SendAttempt[], log: Delivery[]) =>
    checkAtAcknowledgedOffset(attempts.filter(isAcknowledgedWithOffset), log);
  await sees(check, (attempts, log) => {
    const single = firstAcknowledged(attempts);
    const at = log.findIndex((row) => row.key === single.key && row.queueOffset === single.queueOffset);
    log[at] = { ...log[at]!, queueOffset: 100_000 };
    return single.key;
  });
});

test('the same offset read from two replicas is not a duplicate', async () => {
  const { attempts, log } = correctRun(1, 50);
  const slave = log.map((row) => Object.assign({}, row, { address: '127.0.0.1:20911' }));
  assert.deepEqual(exactlyOnce(attempts, [...log, ...slave]), []);
});

test('a message that no producer sent is reported', async () => {
  await sees(checkNoUnsentMessages, (_, log) => {
    log.push({ ...log[0]!, key: 'run-p9-0', queueOffset: 100_000 });
    return 'run-p9-0';
  });
});

test('a queue offset that returns two different messages is reported', async () => {
  await sees(checkOneMessagePerOffset, (attempts, log) => {
    const acknowledged = firstAcknowledged(attempts);
    const at = log.findIndex((row) => row.key === acknowledged.key && row.queueOffset === acknowledged.queueOffset);
    log.push({ ...log[at]!, key: 'run-p9-0' });
    return acknowledged.key;
  });
});

test("a producer's later send stored at a smaller offset is reported", async () => {
  await sees(checkOrderWithinQueue, (attempts) => {
    const first = firstAcknowledged(attempts);
    const sentMs = Math.max(...attempts.map((row) => row.answeredMs)) + 1;
    attempts.push({ ...first, key: 'late', queueOffset: first.queueOffset! - 0.5, sentMs, answeredMs: sentMs + 1 });
    return 'late';
  });
});

test('out-of-order messages of several producers are reported as one violation', () => {
  const base = { ...correctRun(3, 1).attempts[0]!, outcome: 'SEND_OK' as const };
  const rows = ['old', 'new'].flatMap((producer) => [
    { ...base, producer, key: `${producer}-first`, queueOffset: 9, sentMs: 10, answeredMs: 15 },
    { ...base, producer, key: `${producer}-second`, queueOffset: 8, sentMs: 20, answeredMs: 25 },
  ]);
  const [found, ...others] = checkOrderWithinQueue(rows);
  assert.match(found!.text, /^2 times .*"old-first".*"old-second".*"new-first"/);
  assert.deepEqual(others, []);
});

test('concurrent sends may be stored in any order', () => {
  const { attempts } = correctRun(3, 1);
  const base = { ...attempts[0]!, outcome: 'SEND_OK' as const, sentMs: 10, answeredMs: 20 };
  assert.deepEqual(
    checkOrderWithinQueue([
      { ...base, queueOffset: 1 },
      { ...base, queueOffset: 0, answeredMs: 15 },
    ]),
    [],
  );
});

test('a message stored without an acknowledgement is exempt from the order check', () => {
  const { attempts } = correctRun(3, 1);
  const base = { ...attempts[0]!, sentMs: 10, answeredMs: 20 };
  assert.deepEqual(
    checkOrderWithinQueue([
      { ...base, outcome: 'FLUSH_SLAVE_TIMEOUT', queueOffset: 5 },
      { ...base, outcome: 'SEND_OK', queueOffset: 3, sentMs: 30, answeredMs: 40 },
    ]),
    [],
  );
});

test('a send without a response counts as recovered if its message is in the log', async () => {
  await fc.assert(
    fc.property(runs, ({ seed, messages }) => {
      const { attempts, log } = correctRun(seed, messages);
      const stored = new Set(log.map((row) => row.key));
      const expected = attempts.filter((row) => row.outcome === 'unknown' && stored.has(row.key));
      assert.deepEqual(storedWithoutResponse(attempts, log), expected);
    }),
  );
});
