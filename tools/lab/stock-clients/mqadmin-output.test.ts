import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { mqadminOutputDifferences, type BrokerPairState, mqadminCommands } from './mqadmin-output.ts';

// The output of mqadmin 5.3.3 for a pair of Apache RocketMQ 5.3.3 brokers after one failover.
const file = new URL('../../../golden/tools/mqadmin-pair-5.3.3.json', import.meta.url);
const outputs = JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>;

const facts: BrokerPairState = {
  clusterName: 'switchlab',
  group: 'broker-a',
  master: { address: '127.0.0.1:20208', controllerId: 2 },
  slave: { address: '127.0.0.1:20204', controllerId: 1 },
  version: '5.3.3',
  topic: { topicName: 'StockTopic', readQueueNums: 4, writeQueueNums: 4 },
  otherTopics: [],
  consumerGroups: ['CG_STOCK'],
  controllerGroup: 'switchlab-controllers',
  controllerAddress: 'controller-0:20201',
  syncStateSetEpoch: 4,
  epochs: [
    { epoch: 1, startOffset: 0 },
    { epoch: 2, startOffset: 1_309_220 },
  ],
  maxOffset: 2_602_200,
};

function wrong(command: string, changed: Partial<BrokerPairState> = {}): string[] {
  return mqadminOutputDifferences(outputs[command]!, mqadminCommands({ ...facts, ...changed })[command]!);
}

for (const command of Object.keys(mqadminCommands(facts))) {
  test(`the recorded ${command} output of an Apache RocketMQ pair matches the expected lines`, () => {
    assert.deepEqual(wrong(command), []);
  });

  test(`a missing, extra or changed line in the output of ${command} is reported`, () => {
    const known = mqadminCommands(facts)[command]!;
    const lines = outputs[command]!.split('\n').filter((line) => line.trim() !== '');
    for (const [i, line] of lines.entries()) {
      assert.match(mqadminOutputDifferences(lines.toSpliced(i, 1).join('\n'), known).join('\n'), /^missing: /);
      assert.deepEqual(mqadminOutputDifferences([...lines, 'org.apache.Exception'].join('\n'), known), [
        'unexpected: org.apache.Exception',
      ]);
      assert.notDeepEqual(mqadminOutputDifferences(lines.with(i, `${line}?`).join('\n'), known), [], line);
    }
  });
}

test('brokerStatus may have empty rates for a broker that has just started', () => {
  const output = outputs.brokerStatus!.replaceAll(/^((?:put|get)\w+Tps +: )[\d. ]+$/gm, '$1');
  assert.notEqual(output, outputs.brokerStatus);
  assert.deepEqual(mqadminOutputDifferences(output, mqadminCommands(facts).brokerStatus!), []);
});

test('a 5.5.0 broker may list more topics and omit its version number', () => {
  const later = { ...facts, version: '5.5.0' };
  const topics = `${outputs.topicList}\nRMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC\n`;
  assert.deepEqual(mqadminOutputDifferences(topics, mqadminCommands(later).topicList!), []);
  assert.notDeepEqual(mqadminOutputDifferences(topics, mqadminCommands(facts).topicList!), []);
  const status = outputs.brokerStatus!.replace(/^brokerVersion +: \d+\n/m, '').replace('V5_3_3', 'V5_5_0');
  assert.deepEqual(mqadminOutputDifferences(status, mqadminCommands(later).brokerStatus!), []);
});

test('a 5.2.0 broker reports no ack thread pool and no timer topic', () => {
  const earlier = { ...facts, version: '5.2.0' };
  const topics = outputs.topicList!.replace(/^rmq_sys_wheel_timer\n/m, '');
  assert.deepEqual(mqadminOutputDifferences(topics, mqadminCommands(earlier).topicList!), []);
  const status = outputs
    .brokerStatus!.replaceAll(/^ackThreadPool.*\n/gm, '')
    .replace('V5_3_3', 'V5_2_0')
    .replace(/^(brokerVersion +: )\d+$/m, (_, key: string) => `${key}453`);
  assert.deepEqual(mqadminOutputDifferences(status, mqadminCommands(earlier).brokerStatus!), []);
});

const falseFacts: readonly (readonly [command: string, changed: Partial<BrokerPairState>])[] = [
  ['clusterList', { master: facts.slave, slave: facts.master }],
  ['clusterList', { version: '5.3.2' }],
  ['topicList', { topic: { ...facts.topic, topicName: 'Other' } }],
  ['topicRoute', { topic: { ...facts.topic, readQueueNums: 8 } }],
  ['brokerStatus', { maxOffset: 1 }],
  ['getSyncStateSet', { syncStateSetEpoch: 5 }],
  ['getControllerMetaData', { controllerAddress: 'elsewhere:1' }],
  ['getSyncStateSet', { epochs: [{ epoch: 3, startOffset: 0 }] }],
  ['getBrokerEpoch', { epochs: [{ epoch: 1, startOffset: 0 }] }],
  ['getBrokerEpoch', { maxOffset: 1 }],
];

for (const [command, changed] of falseFacts) {
  test(`the recorded ${command} output does not match the wrong facts ${JSON.stringify(changed)}`, () => {
    assert.notDeepEqual(wrong(command, changed), []);
  });
}
