import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { encodeRecord, magicV1 } from '../../../reference-impl/message/record.ts';
import { changeMessage } from '../../../reference-impl/store/changes/change-records.ts';
import { loopback, testMessage } from '../../../reference-impl/store/store.fixture.ts';
import { convertQuietly, temporaryFolder } from './convert.fixture.ts';
import { OldLog } from './old-log.fixture.ts';

const cases: [title: string, offsets: number[], next: number, hidden: number, shifted: number][] = [
  ['one after the other', [0, 1, 2], 3, 0, 0],
  ['from the beginning again, after the topic was deleted', [0, 1, 2, 0, 1], 2, 3, 0],
  ['one given twice', [0, 1, 1, 2], 3, 1, 0],
  ['some left out', [0, 1, 5, 6], 4, 0, 2],
];
for (const [title, offsets, next, hidden, shifted] of cases) {
  test(`hidden and shifted records are counted for these queue offsets: ${title}`, async (t) => {
    const folder = temporaryFolder(t);
    const log = new OldLog(4096, false);
    for (const offset of offsets) {
      const bytes = Buffer.alloc(300);
      const topic = Buffer.from('TopicA');
      const encode = (place: number) =>
        encodeRecord(bytes, dataViewOf(bytes), 0, testMessage(), topic, magicV1, offset, place, 1_700_000_000_000);
      const size = encode(0);
      log.append(1, size, (place) => (encode(place), bytes.subarray(0, size)));
    }
    log.write(path.join(folder, 'old'), 0);
    const [{ member } = assert.fail()] = await convertQuietly({ stores: [path.join(folder, 'old')], groupSize: 1 });
    assert.deepEqual([member.queues[0]!.next, member.log!.hidden, member.log!.shifted], [next, hidden, shifted]);
  });
}

test('the records of a topic that the reference broker has deleted stay in no queue', async (t) => {
  const folder = temporaryFolder(t);
  const log = new OldLog(4096, false);
  for (const message of [testMessage(), changeMessage({ deletedTopic: 'TopicA' }, loopback, 0)]) {
    const bytes = Buffer.alloc(300);
    const topic = Buffer.from(message.topic);
    const encode = (place: number) =>
      encodeRecord(bytes, dataViewOf(bytes), 0, message, topic, magicV1, 0, place, 1_700_000_000_000);
    const size = encode(0);
    log.append(1, size, (place) => (encode(place), bytes.subarray(0, size)));
  }
  log.write(path.join(folder, 'old'), 0);
  const [{ member } = assert.fail()] = await convertQuietly({ stores: [path.join(folder, 'old')], groupSize: 1 });
  assert.deepEqual([member.queues.map(({ topic }) => topic), member.log!.hidden], [['rmq_sys_CHANGES'], 1]);
});
