import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { until } from '../../../base/waiting/until.ts';
import { fakeServer, response } from '../../../model/cluster/fake-server.fixture.ts';
import { RetryingConsumer } from './retrying-consumer.ts';

test('the consumer moves past messages that expired unread, and does not count them as received', async (t) => {
  const { address, answers, fields } = await fakeServer(t);
  const route = {
    queueDatas: [{ brokerName: 'a', readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0 }],
    brokerDatas: [{ cluster: 'c', brokerName: 'a', brokerAddrs: { 0: address } }],
  };
  answers.set(RequestCode.GET_ROUTEINFO_BY_TOPIC, response(route));
  answers.set(RequestCode.UPDATE_CONSUMER_OFFSET, { code: 0 });
  const client = () => ({
    namesrvAddrs: [address],
    release: 'new' as const,
    log: silentLog,
    addressBook: directAddressBook,
  });
  await using consumer = new RetryingConsumer(client(), 1);
  const committed = () => Promise.resolve(Number(fields.get(RequestCode.UPDATE_CONSUMER_OFFSET)?.commitOffset));
  for (const end of [5, 9]) {
    const offsetTable = { '{"queueId":0}': { minOffset: end, maxOffset: end } };
    answers.set(RequestCode.GET_TOPIC_STATS_INFO, response({ offsetTable }));
    await until(`offset ${end} is committed`, committed, (offset) => offset === end, { deadlineMs: 10_000 });
  }
  assert.deepEqual([consumer.received.size, fields.has(RequestCode.PULL_MESSAGE)], [0, false]);
});
