import { javaHashCode, dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import type { Random } from '../../../reference-impl/base/random.ts';
import { encodeRecord, magicV1, recordSizeBound } from '../../../reference-impl/message/record.ts';
import { hasConsumeQueueEntry, type MessageToStore, SysFlag } from '../../../reference-impl/message/types.ts';
import { QueueTable } from '../../../reference-impl/store/queues/queue-table.ts';
import { OldLog } from './old-log.fixture.ts';

export interface WrittenRecord {
  readonly message: MessageToStore;
  readonly queueOffset: number;
  readonly place: number;
  readonly bytes: Buffer;
  /** The half message that a commit record refers to. */
  readonly half: WrittenRecord | null;
}

export interface RandomStore {
  readonly segmentBytes: number;
  /** The records that have not expired and are reachable through a queue, in log order. */
  readonly records: readonly WrittenRecord[];
  /** Next offset by `topic/queueId`, also of queues whose messages are all deleted. */
  readonly queueEnds: ReadonlyMap<string, number>;
}

export const halfTopic = 'RMQ_SYS_TRANS_HALF_TOPIC';
const topics = ['TopicA', 'TopicB', 'Ünicode', '%RETRY%GroupA', 'SCHEDULE_TOPIC_XXXX', halfTopic];
/** A topic that is used only by the first records, so that its queues can expire completely. */
const earlyTopic = 'Early';
const v4 = { ip: Buffer.from([127, 0, 0, 1]), port: 10911 };
const v6 = { ip: Buffer.alloc(16, 1), port: 10911 };

/**
 * Writes a random DLedger store. It has any segment size, and may have a plain prefix, expired segments, empty leader
 * entries and a torn last write.
 */
export function writeRandomStore(root: string, random: Random): RandomStore {
  const segmentBytes = 2000 + random.int(6000);
  const plainRecords = random.next() < 0.3 ? 1 + random.int(30) : 0;
  const log = new OldLog(segmentBytes, plainRecords > 0);
  const records: WrittenRecord[] = [];
  const queueEnds = new Map<string, number>();
  const halves: WrittenRecord[] = [];
  const unreachable = new Set<WrittenRecord>();
  let term = random.int(3);
  const count = 1 + random.int(120);
  for (let i = 0; i < count; i++) {
    if (i === plainRecords && plainRecords > 0) log.switchToDledger();
    if (random.next() < 0.05 && !log.isPlain) log.append(++term, 0, () => Buffer.alloc(0));
    const half = halves.length > 0 && random.next() < 0.3 ? halves.splice(random.int(halves.length), 1)[0]! : null;
    const message = randomMessage(random, i < 5 ? earlyTopic : topics[random.int(topics.length)]!, half);
    const queue = `${message.topic}/${message.queueId}`;
    // Simulate deleting and recreating the topic: its offsets restart, and its earlier records are in no queue.
    if (random.next() < 0.03 && message.topic === 'TopicB') {
      for (const name of queueEnds.keys()) if (name.startsWith('TopicB/')) queueEnds.delete(name);
      for (const record of records) if (record.message.topic === 'TopicB') unreachable.add(record);
    }
    const queueOffset = hasConsumeQueueEntry(message.sysFlag) ? (queueEnds.get(queue) ?? 0) : 0;
    let bytes = encode(message, queueOffset, 0, i);
    const place = log.append(term, bytes.length, (at) => (bytes = encode(message, queueOffset, at, i)));
    const record = { message, queueOffset, place, bytes, half };
    if (message.topic === halfTopic) halves.push(record);
    if (hasConsumeQueueEntry(message.sysFlag)) queueEnds.set(queue, queueOffset + 1);
    records.push(record);
  }
  if (log.isPlain) log.switchToDledger();
  if (random.next() < 0.5) log.tear(tornEntry(records.at(-1)!, random));
  const begin = log.write(root, random.next() < 0.5 ? 0 : random.int(6));
  writeQueues(root, 20 * (1 + random.int(60)), records);
  return {
    segmentBytes,
    records: records.filter((record) => record.place >= begin && !unreachable.has(record)),
    queueEnds,
  };
}

function randomMessage(random: Random, topic: string, half: WrittenRecord | null): MessageToStore {
  const properties = new Map([['UNIQ_KEY', String(random.int(1e9))]]);
  if (random.next() < 0.5) properties.set('KEYS', `key-${random.int(50)} shared`);
  if (random.next() < 0.5) properties.set('TAGS', `Tag${random.int(3)}`);
  if (topic === 'SCHEDULE_TOPIC_XXXX') properties.set('DELAY', String(1 + random.int(18)));
  const text = Array.from(properties, ([name, value]) => `${name}\u0001${value}\u0002`).join('');
  return {
    topic,
    queueId: random.int(3),
    flag: random.int(9),
    sysFlag: half === null ? 0 : SysFlag.TRANSACTION_COMMIT,
    bornTimestamp: 1_700_000_000_000,
    bornHost: random.next() < 0.2 ? v6 : v4,
    storeHost: random.next() < 0.2 ? v6 : v4,
    reconsumeTimes: random.int(3),
    preparedTransactionOffset: half?.place ?? 0,
    body: Buffer.alloc(random.int(random.next() < 0.1 ? 1200 : 200), random.int(256)),
    // Releases 4.x leave the last separator out.
    properties: random.next() < 0.5 ? text : text.slice(0, -1),
  };
}

function encode(message: MessageToStore, queueOffset: number, place: number, i: number): Buffer {
  const topic = Buffer.from(message.topic);
  const bytes = Buffer.alloc(recordSizeBound(message, topic));
  const size = encodeRecord(
    bytes,
    dataViewOf(bytes),
    0,
    message,
    topic,
    magicV1,
    queueOffset,
    place,
    1_700_000_000_000 + i,
  );
  return bytes.subarray(0, size);
}

function tornEntry({ bytes }: WrittenRecord, random: Random): Buffer {
  const entry = Buffer.alloc(48 + bytes.length);
  entry.writeInt32BE(1, 0);
  entry.writeInt32BE(entry.length, 4);
  entry.writeInt32BE(bytes.length, 44);
  bytes.copy(entry, 48, 0, random.int(bytes.length));
  return entry;
}

function writeQueues(root: string, fileBytes: number, records: readonly WrittenRecord[]): void {
  const queues = new QueueTable(systemDisk, { storePathRootDir: root, mappedFileSizeConsumeQueue: fileBytes });
  for (const { message, queueOffset, place, bytes } of records) {
    const queue = queues.simpleQueue(queues.topic(message.topic), message.queueId);
    queue.put(queueOffset, place, bytes.length, javaHashCode(message.properties));
    queues.markUnwritten(queue);
  }
  queues.write();
  queues.close();
}
