import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { HaConnection } from '../../../../reference-impl/client/broker-calls.ts';
import { backlogOf } from './backlog-fields.ts';

const logEnd = 900;

function slave(slaveAckOffset: number, transferFromWhere: number, inSync = true): HaConnection {
  const diff = logEnd - slaveAckOffset;
  return { addr: '', slaveAckOffset, diff, inSync, transferredByteInSecond: 0, transferFromWhere };
}

const backlog = (...haConnectionInfo: HaConnection[]) =>
  backlogOf({ masterCommitLogMaxOffset: logEnd, haConnectionInfo });

test('the backlog is that of the slowest slave', () => {
  assert.equal(backlog(slave(800, 850), slave(100, logEnd)), 'sent');
  assert.equal(backlog(slave(800, logEnd), slave(100, 500)), 'unsent');
});

test('a slave has no backlog if it has confirmed everything, or the master has given it up', () => {
  assert.equal(backlog(slave(logEnd, logEnd), slave(100, logEnd, false)), 'none');
});
