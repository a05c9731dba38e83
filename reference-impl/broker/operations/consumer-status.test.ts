import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import type { ExtFields } from '../../remoting/types.ts';
import { startTestBroker } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

const queue = '{"brokerName":"broker-a","queueId":0,"topic":"T"}';

test("consumer status collects each consumer's offsets, and omits one that refuses", async () => {
  await using lab = await startTestBroker('new');
  const told = [
    ['c1', { code: 0, body: Buffer.from(`{"messageQueueTable":{${queue}:7}}`) }],
    ['c2', { code: 1, body: null }],
  ] as const;
  const consumers = told.map(([clientID, answer]) => {
    const consumer = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
    consumer.handle(RequestCode.GET_CONSUMER_STATUS_FROM_CLIENT, ({ extFields }) =>
      extFields?.topic === 'T' ? answer : { code: 1 },
    );
    const beat = { clientID, consumerDataSet: [{ groupName: 'CG', subscriptionDataSet: [] }] };
    return { consumer, beat: { code: RequestCode.HEART_BEAT, body: Buffer.from(JSON.stringify(beat)) } };
  });
  for (const { consumer, beat } of consumers) await consumer.invoke(lab.address, beat, 5000);
  const status = async (extFields: ExtFields) => {
    const { code, remark, body } = await lab.ask(RequestCode.INVOKE_BROKER_TO_GET_CONSUMER_STATUS, {
      topic: 'T',
      group: 'CG',
      ...extFields,
    });
    return code === 0 ? body!.toString() : remark;
  };
  const known = `{"consumerTable":{"c1":{${queue}:7}},"messageQueueTable":{}}`;
  assert.equal(await status({}), known);
  assert.equal(await status({ clientAddr: 'c1' }), known);
  assert.equal(await status({ clientAddr: 'c3' }), '{"consumerTable":{},"messageQueueTable":{}}');
  assert.equal(await status({ group: 'Nobody' }), 'No Any Consumer online in the consumer group: [Nobody]');
  for (const { consumer } of consumers) await consumer.close();
});
