import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { decodeRecords } from '../../message/record.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { decodeSingleFrame, readGolden } from '../../remoting/golden.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { createBloomFilter } from './bloom.ts';
import { RequestCode } from '../../remoting/codes.ts';

const filterOn = { enablePropertyFilter: true };

test("Bloom filter bit positions match Apache RocketMQ's", () => {
  const [defaults, others] = readGolden('filter/bit-maps.json').map(
    ({ decoded }) => decoded as unknown as BitPositions[],
  );
  for (const { text, bitPos } of defaults!) assert.deepEqual(createBloomFilter(20, 32).positions(text), bitPos, text);
  for (const { text, bitPos } of others!) assert.deepEqual(createBloomFilter(10, 128).positions(text), bitPos, text);
  assert.deepEqual([createBloomFilter(20, 32).bitNum, createBloomFilter(10, 128).bitNum], [112, 616]);
});

interface BitPositions {
  readonly text: string;
  readonly bitPos: readonly number[];
}

test('recorded SQL92 requests get the same responses as from 5.3.3', async () => {
  await using lab = await startTestBroker('new', { ...filterOn, brokerClusterName: 'LabCluster' });
  const topic = 'Sql86456';
  for (let a = 0; a < 4; a++)
    await lab.send(topic, `UNIQ_KEY\u0001${topic}${a}\u0002a\u0001${a}\u0002`, { body: `m${a}` });
  for (const { name, hex, responseHex } of readGolden('filter/exchanges-5.3.3.json')) {
    const recorded = decodeSingleFrame(Buffer.from(responseHex!, 'hex'));
    const answer = await lab.client.invoke(lab.address, decodeSingleFrame(Buffer.from(hex, 'hex')), 5000);
    assert.deepEqual(
      [answer.code, answer.remark, { ...answer.extFields }, bodies(answer.body)],
      [recorded.code, recorded.remark, { ...recorded.extFields }, bodies(recorded.body)],
      name,
    );
  }
});

function bodies(records: Buffer | null): string[] {
  return decodeRecords(records ?? Buffer.alloc(0)).map(({ body }) => body.toString());
}

function heartbeat(lab: TestBroker, subString: string, subVersion = 1, topics = ['T']) {
  const subscriptionDataSet = topics.map((topic) => ({ topic, subString, subVersion, expressionType: 'SQL92' }));
  const consumerDataSet = [{ groupName: 'CG', consumeType: 'CONSUME_PASSIVELY', subscriptionDataSet }];
  return lab.ask(RequestCode.HEART_BEAT, null, JSON.stringify({ clientID: 'c', consumerDataSet, producerDataSet: [] }));
}

const registered = { sysFlag: '0', expressionType: 'SQL92', subVersion: '1' };

describe('SQL92', { concurrency: true }, () => {
  for (const release of ['old', 'new'] as const) {
    test(`${release}: SQL92 requests are refused without enablePropertyFilter`, async () => {
      await using lab = await startTestBroker(release);
      await lab.send('T');
      await heartbeat(lab, 'a = 1');
      const remark = 'The broker does not support consumer to filter message by SQL92';
      const subscriptionData = { topic: 'T', subString: 'a = 1', expressionType: 'SQL92' };
      const answers = [
        await lab.ask(
          RequestCode.CHECK_CLIENT_CONFIG,
          null,
          JSON.stringify({ clientId: 'c', group: 'CG', subscriptionData }),
        ),
        await lab.pull('T', 0, 0, registered),
        await lab.pull('T', 0, 0, { expressionType: 'SQL92', subscription: 'a = 1' }),
      ];
      for (const answer of answers) assert.deepEqual([answer.code, answer.remark], [1, remark]);
    });
  }

  test('a suspended pull waits for a message that matches the filter', async () => {
    await using lab = await startTestBroker('new', filterOn);
    await lab.send('T');
    const suspend = { sysFlag: '6', suspendTimeoutMillis: '15000' };
    const answer = lab.pull('T', 0, 1, { ...suspend, expressionType: 'SQL92', subscription: 'a > 1' });
    await lab.send('T', 'a\u00011\u0002', { body: 'other' });
    await lab.send('T', 'b\u00012\u0002', { body: 'none' });
    await lab.send('T', 'a\u00012\u0002', { body: 'mine' });
    const { code, extFields, body } = await answer;
    assert.deepEqual([code, extFields!.nextBeginOffset, bodies(body)], [0, '4', ['mine']]);
  });

  test('filters survive a restart, and a heartbeat without the topic marks them dead', async () => {
    await using first = await startTestBroker('new', filterOn);
    await first.send('T', 'a\u00011\u0002', { body: 'one' });
    await heartbeat(first, 'a = 1');
    await heartbeat(first, '', 2, []);
    await first.stop();
    const file = readFileSync(join(first.storePathRootDir, 'config', 'consumerFilter.json'), 'utf8');
    const { filterDataByTopic } = parseFastjson(file) as Record<string, Record<string, object>>;
    const { bornTime, deadTime, ...entry } = (filterDataByTopic!.T as Stored).groupFilterData.CG!;
    assert.ok(Number(deadTime) >= Number(bornTime));
    assert.deepEqual(entry, {
      bloomFilterData: { bitNum: 112, bitPos: createBloomFilter(20, 32).positions('CG#T') },
      clientVersion: 1,
      consumerGroup: 'CG',
      dead: true,
      expression: 'a = 1',
      expressionType: 'SQL92',
      topic: 'T',
    });
    await using again = await startTestBroker('new', filterOn, first.storePathRootDir);
    // The same version revives the stored filter, even though the expression differs.
    await heartbeat(again, 'a = 2');
    assert.deepEqual(bodies((await again.pull('T', 0, 0, registered)).body), ['one']);
  });
});

interface Stored {
  readonly groupFilterData: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}
