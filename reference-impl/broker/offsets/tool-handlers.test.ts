import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFastjson } from '../../base/fastjson.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

test("the slowest group's offset is the smallest one that the queue still has", async () => {
  await using broker = await startTestBroker('new');
  for (let i = 0; i < 3; i++) await broker.send('Orders');
  for (const [consumerGroup, commitOffset] of Object.entries({ Fast: '3', Slow: '1', Expired: '-1' })) {
    await broker.ask(
      RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
      null,
      JSON.stringify({ groupName: consumerGroup }),
    );
    const fields = { topic: 'Orders', queueId: '0', consumerGroup, commitOffset };
    assert.equal((await broker.ask(RequestCode.UPDATE_CONSUMER_OFFSET, fields)).code, 0);
  }
  const { body } = await broker.ask(RequestCode.QUERY_CORRECTION_OFFSET, { topic: 'Orders' });
  assert.equal(JSON.stringify(parseFastjson(body!.toString())), '{"correctionOffsets":{"0":1}}');
});
