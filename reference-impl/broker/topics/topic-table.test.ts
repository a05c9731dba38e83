import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { silentLog } from '../../base/log.ts';
import { readTopicConfig } from '../../remoting/bodies/topic-config.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { type ConfigFileValue, writePrettyJson } from '../config-files/pretty.ts';
import { TopicTable } from './topic-table.ts';

/** Round-trips fields through JSON, as a receiver would see them. */
const received = (fields: object) => JSON.parse(writeFastjson(fields)) as { readonly [key: string]: ConfigFileValue };

for (const release of ['old', 'new'] as const) {
  test(`${release}: the file matches the table after each change`, (t) => {
    const folder = temporaryFolder(t);
    const topics = new TopicTable(new ConfigFolder(folder, silentLog), release);
    const topic = (name: string, fields: object) => readTopicConfig({ topicName: name, perm: 6, ...fields }, name);
    const changes = [
      () => topics.put(topic('A', { readQueueNums: 4 }), topic('B', {})),
      () => topics.put(topic('A', { readQueueNums: 8, attributes: { 'message.type': 'FIFO' } })),
      () => topics.bumpVersion(7, false),
      () => topics.delete('B'),
    ];
    for (const change of changes) {
      change();
      const text = readFileSync(join(folder, 'config', 'topics.json'), 'utf8');
      assert.equal(text, writePrettyJson(received(topics.fields())));
    }
    assert.match(readFileSync(join(folder, 'config', 'topics.json'), 'utf8'), /"readQueueNums":8/);
  });
}

test('a new version gets the present time on a master, and keeps its time on a slave', (t) => {
  const topics = new TopicTable(new ConfigFolder(temporaryFolder(t), silentLog), 'new');
  topics.version.timestamp = 1;
  topics.bumpVersion(2, true);
  assert.equal(topics.version.timestamp, 1);
  topics.bumpVersion(3, false);
  assert.notEqual(topics.version.timestamp, 1);
});
