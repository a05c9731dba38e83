import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingServer } from '../remoting/server.ts';
import { computeSignature } from '../remoting/signing.ts';
import type { RequestGuard } from '../remoting/types.ts';
import { createConsumer } from './consumer.ts';
import { createOperator } from './operator.ts';
import { createProducer } from './producer.ts';
import { createTransactionProducer } from './transaction-producer.ts';
import { ResponseCode } from '../remoting/codes.ts';

const account = { accessKey: 'operator', secretKey: 'of his own' };
/** Only Linux has loopback addresses other than 127.0.0.1 by default. */
const localAddress = process.platform === 'linux' ? '127.0.5.1' : '127.0.0.1';

test('every kind of client signs its requests and connects from the configured local address', async (t) => {
  const seen: string[] = [];
  const guard: RequestGuard = ({ extFields, body }, { remoteAddress }) => {
    const isSigned = extFields?.Signature === computeSignature(extFields ?? {}, body, account.secretKey);
    seen.push(`${extFields?.AccessKey} ${isSigned} ${remoteAddress.split(':')[0]}`);
    return { code: ResponseCode.TOPIC_NOT_EXIST, remark: 'nobody is here' };
  };
  const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0, guard });
  await server.start();
  t.after(() => server.stop());
  const namesrvAddrs = [`127.0.0.1:${server.port}`];
  const client = {
    namesrvAddrs,
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
    account,
    localAddress,
  } as const;
  const waits = { sendMsgTimeout: 2000, pollNameServerInterval: 30_000, heartbeatBrokerInterval: 30_000 };
  const producer = { ...client, ...waits, producerGroup: 'PG' };

  const asks = [
    async () => await asked(createOperator(client), (operator) => operator.topicList().catch(() => undefined)),
    async () => await asked(createProducer(producer), (client) => client.publishQueues('T')),
    async () =>
      await asked(await createConsumer({ ...client, ...waits, consumerGroup: 'CG', topic: 'T' }), (consumer) =>
        consumer.queues(),
      ),
    async () => {
      const transactional = await createTransactionProducer({
        ...producer,
        topic: 'T',
        checkLocalTransaction: () => 'UNKNOW',
      });
      await transactional.close();
    },
  ];
  for (const ask of asks) {
    seen.length = 0;
    await ask();
    assert.deepEqual([...new Set(seen)], [`operator true ${localAddress}`]);
  }
});

async function asked<C extends AsyncDisposable>(client: C, ask: (client: C) => Promise<unknown>): Promise<void> {
  await using held = client;
  await ask(held);
}
