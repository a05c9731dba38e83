import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { RequestCode } from '../remoting/codes.ts';
import { createRemotingServer } from '../remoting/server.ts';
import { createProducer } from './producer.ts';

test('a producer reconnects after its connection stops responding', async (t) => {
  const basis = { release: 'new', log: silentLog } as const;
  const server = createRemotingServer({ ...basis, bindAddress: '127.0.0.1', port: 0 });
  let dead: number | undefined;
  server.handle(RequestCode.SEND_MESSAGE_V2, (_request, connection) => {
    dead ??= connection.id;
    if (connection.id === dead) return undefined;
    return { code: 0, extFields: { msgId: '7F', queueId: '0', queueOffset: '0' } };
  });
  await server.start();
  t.after(() => server.stop());
  const address = `127.0.0.1:${server.port}`;
  const route = {
    brokerDatas: [{ brokerName: 'b', brokerAddrs: { 0: address } }],
    queueDatas: [{ brokerName: 'b', perm: 6, writeQueueNums: 1 }],
  };
  server.handle(RequestCode.GET_ROUTEINFO_BY_TOPIC, () => ({ code: 0, body: Buffer.from(JSON.stringify(route)) }));
  await using producer = createProducer({
    ...basis,
    addressBook: directAddressBook,
    namesrvAddrs: [address],
    producerGroup: 'PG',
    sendMsgTimeout: 1000,
    pollNameServerInterval: 30_000,
  });
  const [queue] = await producer.publishQueues('T');
  const send = async () => (await producer.send(queue!, { body: Buffer.from('x') })).kind;
  assert.deepEqual([await send(), await send()], ['unknown', 'SEND_OK']);
});
