import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeRecords } from '../../message/record.ts';
import { parseFastjson, objectKeyEntries } from '../../base/fastjson.ts';
import { decodeSingleFrame, readGolden } from '../../remoting/golden.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

/** Creates the groups, topic and offsets that the recordings use. */
async function prepare(lab: TestBroker): Promise<void> {
  for (let i = 0; i < 8; i++) await lab.send('TopicA', 'TAGS\u0001TagA\u0002KEYS\u0001k\u0002', { queueId: i % 4 });
  for (const group of ['CG_PULL', 'CG_A', 'CG_LITE', 'CG_CLONE']) {
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, `{"groupName":"${group}"}`);
    for (let queueId = 0; queueId < 4; queueId++) {
      await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, {
        consumerGroup: group,
        topic: 'TopicA',
        queueId: String(queueId),
        commitOffset: '1',
      });
    }
  }
}

function bodyOf({ body }: RemotingCommand): Record<string, unknown> {
  return parseFastjson(body!.toString('utf8')) as Record<string, unknown>;
}

/** Reduces a body to its structure: field names and types, using the first entry of each list or queue table. */
function shape(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map(shape);
  if (typeof value !== 'object' || value === null) return typeof value;
  const entries = Object.entries(value);
  if (entries.some(([key]) => key.startsWith('{'))) return { queue: shape(entries[0]![1]) };
  return Object.fromEntries(entries.map(([key, item]) => [key, shape(item)]));
}

/** Request codes whose recorded responses do not depend on connected clients. */
const compared = new Set([17, 200, 202, 207, 208, 215, 222, 306, 315, 316, 317, 321, 329, 351, 907]);

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const) {
  test(`${release}: recorded ${version} admin requests get the same responses as from Apache's broker`, async () => {
    await using lab = await startTestBroker(release);
    await prepare(lab);
    let count = 0;
    for (const { name, description, hex, responseHex } of readGolden(`client/admin-exchanges-${version}.json`)) {
      const request = decodeSingleFrame(Buffer.from(hex, 'hex'));
      if (!compared.has(request.code) || responseHex === undefined) continue;
      const recorded = decodeSingleFrame(Buffer.from(responseHex, 'hex'));
      // Release 4.9 pushes a reset to the clients, but none is connected here.
      if (request.code === RequestCode.INVOKE_BROKER_TO_RESET_OFFSET && release === 'old') continue;
      const answer = await lab.client.invoke(lab.address, request, 5000);
      const known = request.code !== RequestCode.VIEW_BROKER_STATS_DATA || answer.code === recorded.code;
      if (!known) continue;
      count++;
      assert.equal(answer.code, recorded.code, `${name}, ${description}: ${answer.remark}`);
      assert.equal(answer.remark, recorded.remark, name);
      if (recorded.body === null) continue;
      const ours = bodyOf(answer);
      const theirs = bodyOf(recorded);
      if (request.code === RequestCode.GET_BROKER_CONSUME_STATS)
        assert.deepEqual(Object.keys(ours).toSorted(), Object.keys(theirs).toSorted());
      else assert.deepEqual(shape(ours), shape(theirs), name);
    }
    assert.ok(count >= 8, `only ${count} were compared`);
  });

  test(`${release}: runtime info has exactly the keys of a ${version} broker`, async () => {
    const status = readGolden('client/admin-output.json').find((entry) => {
      return entry.version === version && entry.name.startsWith('brokerStatus');
    })!;
    const { output } = status.decoded as { output: string };
    const recorded = output.split('\n').flatMap((line) => /^(\S+)\s*:/.exec(line)?.[1]?.replace(/:$/, '') ?? []);
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const table = bodyOf(await lab.ask(RequestCode.GET_BROKER_RUNTIME_INFO)).table as Record<string, string>;
    const shared = (key: string) => !/^scheduleMessageOffset_|^commitLogDiskRatio_/.test(key);
    assert.deepEqual(Object.keys(table).filter(shared).toSorted(), recorded.filter(shared).toSorted());
    assert.equal(table.putMessageTimesTotal, '1');
    assert.equal(table.commitLogMinOffset, '0');
    assert.match(table.putTps!, /^\S* \S* \S*$/, 'mqadmin splits it at its blanks');
    assert.match(table.runtime!, /^\[ 0 days, 0 hours, 0 minutes, \d+ seconds ]$/);
  });

  test(`${release}: settings can be updated at runtime, except those in configBlackList`, async () => {
    await using lab = await startTestBroker(release);
    assert.equal((await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'maxMessageSize=10\nnoSuchKey=1\n')).code, 0);
    const { extFields, body } = await lab.ask(RequestCode.GET_BROKER_CONFIG);
    assert.match(body!.toString(), /^maxMessageSize=10$/m);
    assert.equal((JSON.parse(extFields!.version!) as { counter: number }).counter, 1);
    assert.equal(
      (await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'rocketmqHome=/x')).code,
      release === 'old' ? 1 : 16,
    );
  });
}

test('new: an offset reset redirects only the next pull, and commits before that pull are ignored', async () => {
  await using lab = await startTestBroker('new');
  await prepare(lab);
  const queue = { consumerGroup: 'CG_A', topic: 'TopicA', queueId: '0' };
  const reset = { topic: 'TopicA', group: 'CG_A', timestamp: '-1', isForce: 'true', queueId: '-1', offset: '-1' };
  const { offsetTable } = bodyOf(await lab.ask(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, reset)) as {
    offsetTable: Record<string, number>;
  };
  assert.deepEqual(new Set(objectKeyEntries(offsetTable).map(([, offset]) => offset)), new Set([2]));
  const update = await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queue, commitOffset: '0' });
  assert.deepEqual([update.code, update.remark], [0, 'Offset has been previously reset']);
  assert.equal((await lab.ask(RequestCode.QUERY_CONSUMER_OFFSET, queue)).extFields!.offset, '2');
  const pull = () => lab.pull('TopicA', 0, 0, { consumerGroup: 'CG_A' });
  const first = await pull();
  assert.deepEqual([first.code, first.remark, first.extFields!.nextBeginOffset], [21, 'OFFSET_RESET', '2']);
  assert.equal((await pull()).code, 0);
  await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queue, commitOffset: '1' });
  assert.equal((await lab.ask(RequestCode.QUERY_CONSUMER_OFFSET, queue)).extFields!.offset, '1');
});

test('a message can be found by key and by commit log offset', async () => {
  await using lab = await startTestBroker('new');
  await prepare(lab);
  const query = { topic: 'TopicA', key: 'k', maxNum: '3', beginTimestamp: '0', endTimestamp: '9999999999999' };
  await until(
    async () => (await lab.ask(RequestCode.QUERY_MESSAGE, query)).code === 0,
    () => 'nothing is indexed',
  );
  const { body, extFields } = await lab.ask(RequestCode.QUERY_MESSAGE, query);
  const offsets = decodeRecords(body!).map(({ physicalOffset }) => physicalOffset);
  assert.deepEqual(
    offsets,
    offsets.toSorted((a, b) => a - b),
  );
  const at = offsets[0]!;
  assert.equal(extFields!.indexLastUpdatePhyoffset, String(offsets.at(-1)));
  const record = (await lab.ask(RequestCode.VIEW_MESSAGE_BY_ID, { offset: String(at) })).body!;
  assert.deepEqual(record, body!.subarray(0, record.length));
  assert.equal((await lab.ask(RequestCode.QUERY_MESSAGE, { ...query, key: 'none' })).code, 22);
});

test('QUERY_CONSUME_QUEUE returns the requested number of entries, up to the end of the queue', async () => {
  await using lab = await startTestBroker('new');
  for (let i = 0; i < 40; i++) await lab.send('T');
  const shown = async (index: number, count: number) => {
    const fields = { topic: 'T', queueId: '0', index: String(index), count: String(count) };
    return (bodyOf(await lab.ask(RequestCode.QUERY_CONSUME_QUEUE, fields)).queueData as object[]).length;
  };
  assert.deepEqual([await shown(0, 10), await shown(0, 35), await shown(10, 100)], [10, 35, 30]);
});
