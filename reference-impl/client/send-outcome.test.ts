import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { SwitchlabError } from '../base/errors.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import { outcomeOfResponse, outcomeOfFailure } from './send-outcome.ts';

const target = { brokerName: 'b', address: '127.0.0.1:10911', queueId: 2 };
const place = { msgId: '7F', queueId: '3', queueOffset: '41' };

function answer(code: number, extFields: Record<string, string> | null, remark: string | null = null): RemotingCommand {
  return { code, extFields, remark, language: 0, version: 0, opaque: 0, flag: 1, body: null, serializeType: 0 };
}

test('only the four statuses that store the message yield a queue offset', async () => {
  const stored: Record<number, string> = {
    0: 'SEND_OK',
    10: 'FLUSH_DISK_TIMEOUT',
    11: 'SLAVE_NOT_AVAILABLE',
    12: 'FLUSH_SLAVE_TIMEOUT',
  };
  await fc.assert(
    fc.property(fc.integer({ min: -2000, max: 3000 }), (code) => {
      const outcome = outcomeOfResponse(target, answer(code, place, 'why'), 1);
      assert.equal(outcome.kind, stored[code] ?? 'refused');
      assert.equal(outcome.queueOffset, code in stored ? 41 : null);
      assert.equal(outcome.queueId, code in stored ? 3 : 2);
      assert.equal(outcome.remark, 'why');
    }),
  );
});

test('a success response without a queue offset has an unknown outcome', () => {
  assert.equal(outcomeOfResponse(target, answer(0, { msgId: '7F' }), 1).kind, 'unknown');
  assert.equal(outcomeOfResponse(target, answer(0, null), 1).kind, 'unknown');
});

test('a send without a response has an unknown outcome, unless the request was never sent', () => {
  const kindOf = (thrown: unknown) => outcomeOfFailure(target, thrown).kind;
  assert.equal(kindOf(new SwitchlabError('REMOTING_TIMEOUT', 'late')), 'unknown');
  assert.equal(kindOf(new SwitchlabError('REMOTING_CONNECTION_CLOSED', 'closed')), 'unknown');
  assert.equal(kindOf(new Error('anything')), 'unknown');
  assert.equal(kindOf(new SwitchlabError('REMOTING_CONNECT_FAILED', 'refused')), 'refused');
  assert.equal(kindOf(new SwitchlabError('REMOTING_TOO_MANY_REQUESTS', 'full')), 'refused');
});

test('an error from a DLedger leader that has lost its quorum has an unknown outcome', () => {
  const busy = '[PC_SYNCHRONIZED]broker busy, start flow control for a while';
  const kindOf = (code: number, remark: string, waitedMs = 0) =>
    outcomeOfResponse(target, answer(code, null, remark), waitedMs).kind;
  assert.equal(kindOf(1, busy), 'unknown');
  assert.equal(kindOf(1, 'UNKNOWN_ERROR'), 'unknown');
  assert.equal(kindOf(1, 'topic not exist', 2600), 'refused');
  assert.equal(kindOf(2, busy, 2600), 'refused');
  // Outside DLedger mode, 5.x brokers return this remark immediately, before storing anything.
  assert.equal(kindOf(1, 'in-sync replicas not enough', 2500), 'unknown');
  assert.equal(kindOf(1, 'in-sync replicas not enough', 2000), 'refused');
});
