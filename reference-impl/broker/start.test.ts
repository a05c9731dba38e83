import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { SwitchlabError } from '../base/errors.ts';
import { startTestNamesrv } from '../namesrv/test-namesrv.fixture.ts';
import { startTestBroker } from './test-broker.fixture.ts';
import { RequestCode } from '../remoting/codes.ts';

function hasCode(code: string) {
  return (error: unknown) => error instanceof SwitchlabError && error.code === code;
}

test("a second broker on the same store or port fails without affecting the first one's tables or routes", async () => {
  await using namesrv = await startTestNamesrv('new');
  await using first = await startTestBroker('new', { namesrvAddr: namesrv.address });
  await first.send('Mine');
  const file = join(first.storePathRootDir, 'config', 'topics.json');
  const before = readFileSync(file, 'utf8');
  const other = { namesrvAddr: namesrv.address, brokerClusterName: 'Other' };
  await assert.rejects(startTestBroker('new', other, first.storePathRootDir), hasCode('STORE_LOCKED'));
  assert.equal(readFileSync(file, 'utf8'), before);
  const samePort = { ...other, listenPort: Number(first.address.split(':')[1]) };
  await assert.rejects(startTestBroker('new', samePort), hasCode('PORT_IN_USE'));
  assert.ok((await namesrv.route('Mine')) !== null, 'the route of the first broker is still there');
});

test('a broker with corrupt tables does not start, and leaves them unchanged', async () => {
  const broken = await startTestBroker('new');
  await broken.send('T');
  await broken.stop();
  const file = join(broken.storePathRootDir, 'config', 'topics.json');
  for (const path of [file, `${file}.bak`]) writeFileSync(path, '{"topicConfigTable":');
  await assert.rejects(startTestBroker('new', {}, broken.storePathRootDir), hasCode('STORE_CORRUPT'));
  assert.equal(readFileSync(file, 'utf8'), '{"topicConfigTable":');
  await assert.rejects(
    startTestBroker('new', {}, broken.storePathRootDir),
    hasCode('STORE_CORRUPT'),
    'the lock was given back',
  );
});

for (const release of ['old', 'new'] as const) {
  test(`${release}: topics, groups, offsets and messages survive a restart`, async () => {
    const first = await startTestBroker(release);
    await first.send('T');
    await first.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G","retryMaxTimes":3}');
    await first.ask(RequestCode.UPDATE_CONSUMER_OFFSET, {
      consumerGroup: 'G',
      topic: 'T',
      queueId: '0',
      commitOffset: '1',
    });
    await first.stop();
    await using second = await startTestBroker(release, {}, first.storePathRootDir);
    assert.equal((await second.pull('T', 0, 0)).code, 0);
    assert.equal(
      (await second.ask(RequestCode.QUERY_CONSUMER_OFFSET, { consumerGroup: 'G', topic: 'T', queueId: '0' })).extFields!
        .offset,
      '1',
    );
    const groups = JSON.parse(
      (await second.ask(RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG)).body!.toString(),
    ).subscriptionGroupTable;
    assert.equal(groups.G.retryMaxTimes, 3);
  });
}

test('an IPv6 address is registered in brackets, as Java writes it', async () => {
  await using namesrv = await startTestNamesrv('new');
  await using broker = await startTestBroker('new', { namesrvAddr: namesrv.address, brokerIP1: '[::1]' });
  await broker.send('T');
  const route = await namesrv.route('T');
  assert.match([...route!.brokerDatas[0]!.brokerAddrs.values()].join(), /^\[::1\]:\d+$/);
});

test('a broker configured for an unsupported storage format does not start', async () => {
  for (const settings of [{ storeType: 'defaultRocksDB' }, { configManagerVersion: 'v2' }])
    await assert.rejects(startTestBroker('new', settings), hasCode('NOT_BUILT'));
});

test('a broker whose access control cannot be loaded does not start', async () => {
  await assert.rejects(startTestBroker('old', { aclEnable: true, rocketmqHome: '' }), hasCode('ROCKETMQ_HOME_MISSING'));
});
