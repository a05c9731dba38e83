import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { crashCopyOf } from '../../store/store.fixture.ts';
import { makeAdminChanges, readOffsetTable, readTopicTable, topicFields } from '../slave/operator-changes.fixture.ts';
import { startTestBroker, type TestBroker } from '../test-broker.fixture.ts';

function afterCrash(t: TestContext, lab: TestBroker): Promise<TestBroker> {
  return startTestBroker('new', {}, crashCopyOf(t, lab.storePathRootDir));
}

test('each admin change survives a crash right after its response', async (t) => {
  await using lab = await startTestBroker('new');
  await makeAdminChanges(lab, async ({ what, look, wanted }) => {
    await using restarted = await afterCrash(t, lab);
    assert.deepEqual(await look(restarted), wanted, what);
  });
  await using restarted = await afterCrash(t, lab);
  assert.equal((await restarted.pull('Kept', 0, 4, { consumerGroup: 'G' })).code, ResponseCode.PULL_OFFSET_MOVED);
});

test('a deletion that reached the log but not the tables is completed after a crash', async (t) => {
  await using lab = await startTestBroker('new');
  await lab.send('Orders');
  await lab.pull('Orders', 0, 0, { sysFlag: '5', commitOffset: '1' });
  await lab.ask(RequestCode.CLONE_GROUP_OFFSET, { srcGroup: 'CG', destGroup: 'G', topic: 'Orders', offline: 'true' });
  const before = crashCopyOf(t, lab.storePathRootDir);
  assert.equal((await lab.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'Orders' })).code, 0);
  const crashed = crashCopyOf(t, lab.storePathRootDir);
  cpSync(join(before, 'config'), join(crashed, 'config'), { recursive: true });
  await using restarted = await startTestBroker('new', {}, crashed);
  assert.equal((await readTopicTable(restarted)).Orders, undefined);
  assert.equal((await readOffsetTable(restarted))['Orders@G'], undefined);
  await restarted.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Orders'));
  assert.equal((await restarted.send('Orders')).extFields!.queueOffset, '0');
});

test('an acknowledged orderly POP message does not block its queue after a crash', async (t) => {
  const queue = { consumerGroup: 'Fifo', topic: 'Orders', queueId: '0' };
  const pop = (at: TestBroker, attemptId: string) => {
    const timing = { invisibleTime: '600000', pollTime: '0', bornTime: '0' };
    return at.ask(RequestCode.POP_MESSAGE, {
      ...queue,
      ...timing,
      maxMsgNums: '1',
      initMode: '0',
      order: 'true',
      attemptId,
    });
  };
  await using first = await startTestBroker('new');
  for (const body of ['first', 'second']) await first.send('Orders', '', { body });
  const { popTime, reviveQid } = (await pop(first, 'one')).extFields!;
  // The stop saves the table with the message in flight.
  await first.stop();
  await using second = await afterCrash(t, first);
  const extraInfo = `0 ${popTime} 600000 ${reviveQid} 0 broker-a 0 0`;
  assert.equal((await second.ask(RequestCode.ACK_MESSAGE, { ...queue, offset: '0', extraInfo })).code, 0);
  await using third = await afterCrash(t, second);
  const { body } = await pop(third, 'two');
  assert.deepEqual(
    decodeRecords(body ?? Buffer.alloc(0)).map((message) => String(message.body)),
    ['second'],
  );
});
