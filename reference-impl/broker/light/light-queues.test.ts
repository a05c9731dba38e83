import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';

const settings = { enableLmq: true, enableMultiDispatch: true } as const;

async function pulled(lab: TestBroker, queue: string, consumerGroup: string): Promise<string[]> {
  const { body } = await lab.pull(queue, 0, 0, { consumerGroup });
  return body === null ? [] : decodeRecords(body).map((message) => message.body.toString());
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: light message queues deliver the messages addressed to them, and are not registered with NameServers`, async () => {
    await using namesrv = await startTestNamesrv(release);
    await using lab = await startTestBroker(release, { ...settings, namesrvAddr: namesrv.address });
    const waiting = lab.pull('%LMQ%a', 0, 0, { consumerGroup: '%LMQ%g', sysFlag: '6', suspendTimeoutMillis: '15000' });
    const names = (queues: string) => `INNER_MULTI_DISPATCH\u0001${queues}\u0002`;
    assert.equal((await lab.send('Parent', names('%LMQ%a,%LMQ%b'), { body: 'm0', queueId: 1 })).code, 0);
    assert.equal((await waiting).code, 0);
    assert.equal((await lab.send('Parent', names('%LMQ%a'), { body: 'm1' })).code, 0);
    assert.deepEqual([await pulled(lab, '%LMQ%a', 'CG'), await pulled(lab, '%LMQ%b', 'CG')], [['m0', 'm1'], ['m0']]);
    for (const [consumerGroup, commitOffset] of [
      ['CG', '1'],
      ['%LMQ%g', '2'],
    ] as const) {
      const place = { consumerGroup, topic: '%LMQ%a', queueId: '0' };
      assert.equal((await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...place, commitOffset })).code, 0);
    }
    const counted = async (statsKey: string) =>
      (await lab.ask(RequestCode.VIEW_BROKER_STATS_DATA, { statsName: 'GROUP_GET_NUMS', statsKey })).code;
    assert.deepEqual([await counted('%LMQ%@CG'), await counted('%LMQ%a@CG')], [0, 1]);
    const { body } = await lab.ask(RequestCode.GET_ALL_TOPIC_CONFIG);
    assert.doesNotMatch(body!.toString(), /LMQ/);
    assert.equal(await namesrv.route('%LMQ%a'), null);
    await lab.stop();
    const file = readFileSync(join(lab.storePathRootDir, 'config', 'lmqConsumerOffset.json'), 'utf8');
    const { lmqOffsetTable, offsetTable } = parseFastjson(file) as Record<string, Record<string, unknown>>;
    assert.deepEqual([lmqOffsetTable!['%LMQ%a@%LMQ%g'], offsetTable!['%LMQ%a@CG']], [2, { 0: 1 }]);
    await using again = await startTestBroker(release, settings, lab.storePathRootDir);
    const place = { consumerGroup: '%LMQ%g', topic: '%LMQ%a', queueId: '0' };
    assert.equal((await again.ask(RequestCode.QUERY_CONSUMER_OFFSET, place)).extFields?.offset, '2');
    assert.deepEqual(await pulled(again, '%LMQ%a', 'CG'), ['m0', 'm1']);
  });
}

test('consumer offsets are kept when light queues are enabled', async () => {
  await using lab = await startTestBroker('new');
  const place = { consumerGroup: 'CG', topic: 'T', queueId: '0' };
  await lab.send('T');
  await pulled(lab, 'T', 'CG');
  await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...place, commitOffset: '1' });
  await lab.stop();
  await using again = await startTestBroker('new', settings, lab.storePathRootDir);
  assert.equal((await again.ask(RequestCode.QUERY_CONSUMER_OFFSET, place)).extFields?.offset, '1');
});
