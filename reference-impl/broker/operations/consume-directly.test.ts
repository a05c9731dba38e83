import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { decodeRecord } from '../../message/record.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { startTestBroker } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: CONSUME_MESSAGE_DIRECTLY forwards a stored message to the named consumer`, async () => {
    await using lab = await startTestBroker(release);
    const { extFields: sent } = await lab.send('T', '', { body: 'again' });
    const consumer = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
    consumer.handle(RequestCode.CONSUME_MESSAGE_DIRECTLY, ({ extFields, body }) => {
      const answer = `${extFields!.brokerName}: ${decodeRecord(Buffer.from(body!)).body.toString()}`;
      return { code: 0, body: Buffer.from(answer) };
    });
    const beat = { clientID: 'c1', consumerDataSet: [{ groupName: 'CG', subscriptionDataSet: [] }] };
    await consumer.invoke(lab.address, { code: RequestCode.HEART_BEAT, body: Buffer.from(JSON.stringify(beat)) }, 5000);
    const header = { consumerGroup: 'CG', clientId: 'c1', topic: 'T' };
    const answer = await lab.ask(RequestCode.CONSUME_MESSAGE_DIRECTLY, { ...header, msgId: sent!.msgId! });
    assert.equal(answer.body!.toString(), 'broker-a: again');
    const unknown = await lab.ask(RequestCode.CONSUME_MESSAGE_DIRECTLY, {
      ...header,
      msgId: '7F00000100005A3C0000000000999999',
    });
    assert.deepEqual([unknown.code, /has no message/.test(unknown.remark!)], [1, true]);
    const nobody = await lab.ask(RequestCode.CONSUME_MESSAGE_DIRECTLY, {
      ...header,
      clientId: 'c2',
      msgId: sent!.msgId!,
    });
    assert.equal(nobody.remark, 'The Consumer <CG> <c2> not online');
    await consumer.close();
  });
}
