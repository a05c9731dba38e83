import assert from 'node:assert/strict';
import { test } from 'node:test';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { type TopicConfig, topicConfigFields, topicTableJson } from './topic-config.ts';

test('topicTableJson writes the same text as the generic fastjson writer', () => {
  const plain: TopicConfig = {
    topicName: 'Orders',
    readQueueNums: 8,
    writeQueueNums: 4,
    perm: 6,
    topicFilterType: 'SINGLE_TAG',
    topicSysFlag: 1,
    order: true,
    attributes: new Map(),
  };
  const attributes = new Map([['message.type', 'FIFO']]);
  const topics = [plain, { ...plain, topicName: 'odd "\u000B" \\ 订单', attributes, order: false }];
  const table = topics.map((topic) => [topic.topicName, topic] as const);
  for (const release of ['old', 'new'] as const) {
    const fields = table.map(([name, topic]) => [name, topicConfigFields(topic, release)]);
    assert.equal(topicTableJson(table, release).text, writeFastjson(Object.fromEntries(fields)));
  }
});
