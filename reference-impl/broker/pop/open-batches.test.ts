import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readGolden } from '../../remoting/golden.ts';
import { readAcknowledgement, readCheckPoint } from './check-point.ts';
import { UnackedBatches } from './open-batches.ts';

interface RecordedRecord {
  readonly queueId: number;
  readonly queueOffset: number;
  readonly properties: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Returns `<topic> <queueId> <offset>` of each unacknowledged message. */
function missingIn(records: readonly Pick<RecordedRecord, 'properties' | 'body'>[]): string[] {
  const batches = new UnackedBatches(0);
  for (const [offset, { properties, body }] of records.entries()) {
    const bytes = Buffer.from(body);
    if (properties.TAGS === 'ck') batches.handedOut(readCheckPoint(bytes, 'broker-a')!, offset, 0);
    else batches.acknowledged(readAcknowledgement(bytes, 'broker-a')!, offset, Number(properties.TIMER_DELIVER_MS));
    batches.next = offset + 1;
  }
  const missing: string[] = [];
  for (let batch = batches.due(Infinity); batch !== undefined; batch = batches.due(Infinity)) {
    const { topic, queueId } = batch.checkPoint;
    missing.push(...Array.from(batch.missing, (offset) => `${topic} ${queueId} ${offset}`));
    batches.close(batch);
  }
  assert.equal(batches.finished, records.length);
  return missing;
}

test('unacknowledged messages are derived from the revive topic of a 5.3.3 broker', () => {
  const records = readGolden('pop/revive-topic-5.3.3.json') as unknown as readonly RecordedRecord[];
  const queues = Map.groupBy(records, ({ queueId }) => queueId);
  assert.deepEqual([...queues.values()].flatMap(missingIn), [
    'PopT 0 0',
    'Pop85150 0 1',
    'Pop85150 1 2',
    'Pop85205 1 2',
    'Pop85205 0 1',
    'Pop85161 1 2',
    'Pop85161 0 1',
    // The previous two messages again, which the recorded broker had already redelivered.
    '%RETRY%G_Pop85161_Pop85161 0 0',
    '%RETRY%G_Pop85161_Pop85161 0 1',
  ]);
});

const batch = { t: 'T', c: 'G', q: 0, so: 5, pt: 1000, bn: 'broker-a' };
const record = (TAGS: string, body: object) => ({
  properties: { TAGS, TIMER_DELIVER_MS: '2000' },
  body: JSON.stringify(body),
});

test('checkpoints of 5.0.0 and acknowledgements with long field names are understood', () => {
  const long = { topic: 'T', consumerGroup: 'G', queueId: 0, startOffset: 5, popTime: 1000, ackOffset: 6 };
  const records = [record('ck', { ...batch, it: 1000, n: 3 }), record('ack', long)];
  assert.deepEqual(missingIn(records), ['T 0 5', 'T 0 7']);
});

test('an acknowledgement may precede its checkpoint, or be included in it', () => {
  const checkPoint = record('ck', { ...batch, it: 1000, n: 3, d: [0, 2, 4], bm: 4 });
  assert.deepEqual(missingIn([record('bAck', { ...batch, ao: -1, aol: [5] }), checkPoint]), ['T 0 7']);
});
