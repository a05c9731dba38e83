import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../reference-impl/base/fast-check.fixture.ts';
import type { PullResult } from '../../../reference-impl/client/pull.ts';
import { maxKeptSends, SendLedger } from './ledger.ts';
import { probeResultJson, probeResultLines } from './probe-result.ts';
import { type GroupAccess, type ReadBackResult, readBackAcknowledged } from './read-back.ts';

/** One queue of a master, and the ledger of the probe that sends to it. */
function queueWith(sends: number) {
  const ledger = new SendLedger();
  const state = { stored: [] as Buffer[], minOffset: 0, readable: Infinity };
  const send = (count = 1) => {
    for (let i = 0; i < count; i++) {
      const { number, body } = ledger.nextMessage();
      ledger.add({ number, queueId: 0, queueOffset: state.stored.push(body) - 1, atMs: number * 1000 });
    }
  };
  const access: GroupAccess = {
    send: () => Promise.resolve(send()),
    pull: (_, offset) => {
      const maxOffset = Math.min(state.readable, state.stored.length);
      const messages = state.stored.slice(offset, Math.min(offset + 32, maxOffset)).map((body) => ({ body }));
      const result = { messages, nextBeginOffset: offset + messages.length, minOffset: state.minOffset, maxOffset };
      return Promise.resolve(result as unknown as PullResult);
    },
  };
  send(sends);
  return {
    state,
    send,
    access,
    check: (patienceMs = 0) => readBackAcknowledged('broker-a', ledger, access, patienceMs),
  };
}

const numbers = ({ lost }: ReadBackResult) => lost.map(({ number }) => number);
const linesOf = (...groups: ReadBackResult[]) => probeResultLines({ atMs: 0, groups, outages: [], omittedOutages: 0 });

test('exactly the truncated messages are lost, whatever else the queue holds', async () => {
  const action = fc.constantFrom('send', 'send', 'send', 'truncate', 'other probe');
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 100, size: 'max' }), async (actions) => {
      const { state, send, check } = queueWith(0);
      for (const action of actions) {
        if (action === 'send') send();
        else if (action === 'truncate') state.stored.splice(-2);
        else state.stored.push(new SendLedger().nextMessage().body);
      }
      const sent = actions.filter((action) => action === 'send').length;
      const positions: (number | null)[] = [];
      let next = 0;
      for (const action of actions) {
        if (action === 'truncate') positions.splice(-2);
        else positions.push(action === 'send' ? next++ : null);
      }
      send();
      const result = await check();
      const expected = Array.from({ length: sent }, (_, i) => i).filter((number) => !positions.includes(number));
      assert.deepEqual([numbers(result), result.unchecked.size, result.acknowledged], [expected, 0, sent + 1]);
    }),
  );
});

test('messages beyond the end of the queue are lost once a later message is readable', async () => {
  const { state, check } = queueWith(5);
  state.stored.length = 2;
  const result = await check(60_000);
  assert.deepEqual(numbers(result), [2, 3, 4]);
  assert.equal(linesOf(result)[0], '5 messages acknowledged: 3 LOST, 0 duplicated.');
});

test('messages that are not readable yet or have expired are reported as not checked', async () => {
  const { state, check } = queueWith(6);
  Object.assign(state, { minOffset: 1, readable: 4 });
  const [totals, ...reasons] = linesOf(await check());
  assert.equal(totals, '6 messages acknowledged; 3 not checked. Of the others: 0 lost, 0 duplicated.');
  assert.match(reasons.join('\n'), /1 not checked: .* expired.*\n.*2 not checked: .* not readable/);
});

test('an unreachable master gives no count of lost messages', async () => {
  const { access, check } = queueWith(3);
  access.pull = () => Promise.reject(new Error('no master in the route'));
  assert.deepEqual(linesOf(await check()), [
    '3 messages acknowledged; none could be checked.',
    '  broker-a: 3 not checked: no master in the route',
  ]);
});

test('a message that is stored twice is counted as duplicated', async () => {
  const { state, check } = queueWith(3);
  state.stored.push(state.stored[1]!);
  const json = probeResultJson(
    { atMs: 0, groups: [await check()], outages: [], omittedOutages: 0 },
    { outcome: 'passed' },
  );
  assert.partialDeepStrictEqual(JSON.parse(json), {
    event: 'summary',
    acknowledged: 3,
    lost: 0,
    duplicated: 1,
    unchecked: 0,
  });
});

test('sends that are too old to be kept are reported as not checked', async () => {
  const { acknowledged, unchecked } = await queueWith(maxKeptSends + 7).check();
  assert.deepEqual([acknowledged, [...unchecked.values()]], [maxKeptSends + 7, [7]]);
});
