import assert from 'node:assert/strict';
import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { rehearseThirdReplica } from './add-replica.fixture.ts';

const skip = await skipWithout('java', 'mvn');

test('a replica of Apache RocketMQ joins an upgraded group that has deleted old files', { skip }, async (t) => {
  const { steps } = await rehearseThirdReplica(t, ['--from', '5.3.3', '--to', '5.3.3', '--profile', 'tuned'], false);
  assert.deepEqual(
    steps.map(({ outcome }) => outcome),
    ['held', 'held', 'held'],
  );
});

test('on 5.5.1 the replica joins too, and the rehearsal finds that a disconnected master loses messages', {
  skip,
  // The third replica can stay with the disconnected master, and the rehearsal then waits minutes for it to rejoin.
  timeout: 900_000,
}, async (t) => {
  const { failover } = await rehearseThirdReplica(t, ['--from', '5.5.1', '--to', '5.5.1', '--no-way-back'], true);
  t.diagnostic(JSON.stringify(failover));
  assert.ok(failover!.disconnected[0]!.lost > 0);
});
