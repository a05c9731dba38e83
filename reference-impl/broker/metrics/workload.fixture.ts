import { directAddressBook } from '../../base/address.ts';
import { javaHashCode } from '../../base/bytes.ts';
import { silentLog } from '../../base/log.ts';
import { encodeBatch } from '../../message/batch.ts';
import { parseOffsetMsgId } from '../../message/ids.ts';
import { encodeProperties } from '../../message/properties.ts';
import { SysFlag } from '../../message/types.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import { pullFields, sendFields, until } from '../test-broker.fixture.ts';

const timeoutMs = 5000;
const hour = '3600';
const invisibleTime = '60000';

/**
 * Runs the mix of producer and consumer requests after which `golden/broker/metrics-5.3.3.txt` was recorded.
 * @param look scrapes the metrics while the client is still connected
 */
export async function runMetricsWorkload(address: string, look: () => Promise<string>): Promise<string> {
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  const ask = (code: number, extFields: ExtFields, body: string | Uint8Array | null = null) =>
    client.invoke(address, { code, extFields, body: body === null ? null : Buffer.from(body) }, timeoutMs);
  // Set fixed-length ids, since the length of a broker-generated id depends on its address.
  let sent = 0;
  const send = (topic: string, properties: Record<string, string> = {}) => {
    const given = { ...properties, UNIQ_KEY: String(sent++).padStart(32, '0') };
    const text = encodeProperties(Object.entries(given), 'new');
    return ask(RequestCode.SEND_MESSAGE_V2, sendFields(topic, text, {}), 'body');
  };
  const pop = (maxMsgNums: number, pollTime = 0) => {
    const times = { invisibleTime, pollTime: String(pollTime), bornTime: String(Date.now()) };
    const fields = { consumerGroup: 'PopGroup', topic: 'Popped', queueId: '-1', maxMsgNums: String(maxMsgNums) };
    return ask(RequestCode.POP_MESSAGE, {
      ...fields,
      ...times,
      initMode: '0',
      expType: 'TAG',
      exp: '*',
      order: 'false',
    });
  };
  const offsetOf = ({ extFields }: RemotingCommand) => parseOffsetMsgId(extFields!.msgId!)!.physicalOffset;
  const end = async (half: RemotingCommand, decision: number) =>
    ask(RequestCode.END_TRANSACTION, {
      topic: 'Orders',
      producerGroup: 'PG',
      tranStateTableOffset: half.extFields!.queueOffset!,
      commitLogOffset: String(offsetOf(half)),
      commitOrRollback: String(decision),
      fromTransactionCheck: 'false',
    });
  const sendBack = (offset: number, delayLevel: number) =>
    ask(RequestCode.CONSUMER_SEND_MSG_BACK, {
      group: 'CG',
      offset: String(offset),
      delayLevel: String(delayLevel),
      originTopic: 'Orders',
      originMsgId: 'none',
      unitMode: 'false',
      maxReconsumeTimes: '16',
    });
  try {
    for (const topic of ['Orders', 'Popped', 'no such name!'])
      await ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields(topic));
    for (const groupName of ['CG', 'Red', 'PopGroup'])
      await ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, {}, JSON.stringify({ groupName }));
    await ask(RequestCode.HEART_BEAT, {}, heartbeat);

    const first = await send('Orders', { TAGS: 'red' });
    const second = await send('Orders', { TAGS: 'blue' });
    await send('Orders', { TAGS: 'red' });
    await send('Orders', { __SHARDINGKEY: 'customer' });
    await send('Orders', { DELAY: '1' });
    await send('Orders', { TIMER_DELAY_SEC: hour });
    const halves = [];
    for (let i = 0; i < 3; i++) halves.push(await send('Orders', { TRAN_MSG: 'true', PGROUP: 'PG' }));
    await end(halves[0]!, SysFlag.TRANSACTION_COMMIT);
    await end(halves[1]!, SysFlag.TRANSACTION_ROLLBACK);
    const batch = encodeBatch(['a', 'b'].map((text) => ({ flag: 0, body: Buffer.from(text), properties: '' })));
    await ask(RequestCode.SEND_BATCH_MESSAGE, sendFields('Orders', '', { more: { m: 'true' } }), batch);
    for (let i = 0; i < 3; i++) await send('Popped');

    const maxOffset = async () => {
      const { extFields } = await ask(RequestCode.GET_MAX_OFFSET, { topic: 'Orders', queueId: '0' });
      return Number(extFields!.offset);
    };
    // Expect 4 plain messages, 2 from the batch, 1 committed and 1 delayed by a second.
    await until(
      async () => (await maxOffset()) === 8,
      () => 'the delayed message is not delivered',
      20_000,
    );
    await ask(RequestCode.PULL_MESSAGE, pullFields('Orders', 0, 0, { maxMsgNums: '2' }));
    const committed = { consumerGroup: 'CG', topic: 'Orders', queueId: '0', commitOffset: '1' };
    await ask(RequestCode.UPDATE_CONSUMER_OFFSET, committed);
    await ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...committed, consumerGroup: 'Red' });
    await sendBack(offsetOf(first), 0);
    await sendBack(offsetOf(second), -1);

    const popped = await pop(2);
    const place = { consumerGroup: 'PopGroup', topic: 'Popped', queueId: '0', offset: '0' };
    const { popTime, reviveQid } = popped.extFields!;
    const extraInfo = `0 ${popTime} ${invisibleTime} ${reviveQid} 0 broker-a 0 0`;
    await ask(RequestCode.ACK_MESSAGE, { ...place, extraInfo });
    await pop(8);
    // This POP finds nothing, and is suspended until it times out.
    await pop(8, 500);
    await send('Popped');
    return await look();
  } finally {
    await client.close();
  }
}

const topicFields = (topic: string): ExtFields => ({
  topic,
  defaultTopic: 'TBW102',
  readQueueNums: '1',
  writeQueueNums: '1',
  perm: '6',
  topicFilterType: 'SINGLE_TAG',
  topicSysFlag: '0',
  order: 'false',
});

const consumer = (groupName: string, consumeType: string, topic: string, subString = '*') => ({
  groupName,
  consumeType,
  messageModel: 'CLUSTERING',
  consumeFromWhere: 'CONSUME_FROM_FIRST_OFFSET',
  unitMode: false,
  subscriptionDataSet: [
    {
      topic,
      subString,
      tagsSet: subString === '*' ? [] : [subString],
      codeSet: subString === '*' ? [] : [javaHashCode(subString)],
      expressionType: 'TAG',
      classFilterMode: false,
      subVersion: 1,
    },
  ],
});

const heartbeat = JSON.stringify({
  clientID: '127.0.0.1@1',
  heartbeatFingerprint: 0,
  withoutSub: false,
  producerDataSet: [{ groupName: 'PG' }],
  consumerDataSet: [
    consumer('CG', 'CONSUME_PASSIVELY', 'Orders'),
    consumer('Red', 'CONSUME_ACTIVELY', 'Orders', 'red'),
    consumer('PopGroup', 'CONSUME_POP', 'Popped'),
  ],
});
