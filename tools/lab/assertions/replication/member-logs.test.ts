import assert from 'node:assert/strict';
import { test } from 'node:test';
import { correctRun } from '../../judge/invariants/correct-run.fixture.ts';
import type { ReplicaLog } from '../../judge/history/ledger.ts';
import { firstPhysicalOffset, awaitCaughtUpLogs } from './member-logs.ts';

test('awaitCaughtUpLogs waits until each replica has the acknowledged messages or has left the set', async () => {
  const { log } = correctRun(1, 30);
  const keys = new Set(log.map(({ key }) => key));
  const replica = (brokerId: number, held: ReadonlySet<string>): ReplicaLog => {
    return { brokerName: 'broker-a', brokerId, address: `a:${brokerId}`, startOffset: 0, keys: held };
  };
  const behind = replica(3, new Set());
  const looks = [[replica(2, new Set()), behind], [replica(2, keys), behind], [replica(2, keys)]];
  const poll = () => Promise.resolve(looks.shift()!);
  const untold = (text: string) => assert.fail(text);
  assert.deepEqual(await awaitCaughtUpLogs(log, poll, { deadlineMs: 10_000 }, untold), [replica(2, keys)]);
  assert.deepEqual(looks, []);
});

test("logs are read from the offset of the run's first message", () => {
  const { log } = correctRun(2, 30);
  assert.equal(firstPhysicalOffset(log), 0);
  assert.equal(firstPhysicalOffset(log.filter(({ physicalOffset }) => physicalOffset >= 500)), 500);
});
