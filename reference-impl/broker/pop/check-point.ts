// JSON bodies in the revive topic, distinguished by the message's tag:
//   ck    checkpoint of a popped batch  {"bm":bits already acknowledged,"bn":broker,"c":group,"d":[offset - so, …],
//         "it":ms,"n":count,"pt":ms,"q":queue,"reviveTime":pt + it,"ro":0,"so":first offset,"t":topic,"rp"?:re-puts}
//   ack   acknowledges one message      {"ao":offset,"bn","c","pt","q","so","t"}
//   bAck  acknowledges several          {"ao":-1,"aol":[offset, …],"bn","c","pt","q","so","t"}
// An acknowledgement belongs to the checkpoint with the same t, c, q, so, pt and bn. Checkpoints of 5.0.0 have no "d",
// and their offsets are so, so + 1, …
import { SwitchlabError } from '../../base/errors.ts';
import { type BodyFields, numberField, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';

export const CheckPointTag = { CHECK_POINT: 'ck', ACK: 'ack', BATCH_ACK: 'bAck' } as const;

/** Identifies a popped batch in its checkpoint and its acknowledgements. */
export interface PopBatchKey {
  /** The topic that stores the messages: the original topic or a retry topic. */
  readonly topic: string;
  readonly group: string;
  readonly queueId: number;
  readonly startOffset: number;
  /** When the batch was popped, in ms since the epoch. */
  readonly popTime: number;
  readonly brokerName: string;
}

/** The record of a popped batch, from which unacknowledged messages are redelivered. */
export interface CheckPoint extends PopBatchKey {
  readonly invisibleTime: number;
  /** The queue offsets of the batch's messages. */
  readonly offsets: readonly number[];
  /** The offsets that were already acknowledged when the checkpoint was written. */
  readonly acknowledged: readonly number[];
}

export interface PopAcknowledgement extends PopBatchKey {
  readonly offsets: readonly number[];
}

export function batchId({ topic, group, queueId, startOffset, popTime, brokerName }: PopBatchKey): string {
  return [topic, queueId, startOffset, group, popTime, brokerName].join('@');
}

export function checkPointBody(checkPoint: CheckPoint): string {
  const { topic, group, queueId, startOffset, popTime, brokerName, invisibleTime, offsets } = checkPoint;
  return writeFastjson({
    bm: 0,
    bn: brokerName,
    c: group,
    d: offsets.map((offset) => offset - startOffset),
    it: invisibleTime,
    n: offsets.length,
    pt: popTime,
    q: queueId,
    reviveTime: popTime + invisibleTime,
    ro: 0,
    so: startOffset,
    t: topic,
  });
}

/** Serializes an `ack` body, or a `bAck` body if `together` is set. */
export function acknowledgementBody(acknowledgement: PopAcknowledgement, together: boolean): string {
  const { topic, group, queueId, startOffset, popTime, brokerName, offsets } = acknowledgement;
  const batch = { bn: brokerName, c: group, pt: popTime, q: queueId, so: startOffset, t: topic };
  return writeFastjson(together ? { ao: -1, aol: offsets, ...batch } : { ao: offsets[0], ...batch });
}

/**
 * Parses a checkpoint. Returns null if it is malformed, so that it cannot block other redeliveries.
 * @param defaultBrokerName the broker name to use if the record has none
 */
export function readCheckPoint(body: Uint8Array, defaultBrokerName: string): CheckPoint | null {
  return readable(body, (fields) => {
    const key = readKey(fields, defaultBrokerName);
    if (key === null) return null;
    const { startOffset } = key;
    const distances = numbers(fields.d);
    const count = numberField(fields, 'n', 0);
    const offsets =
      distances.length > 0
        ? distances.slice(0, count).map((distance) => startOffset + distance)
        : Array.from({ length: count }, (_, i) => startOffset + i);
    const bits = numberField(fields, 'bm', 0);
    const acknowledged = offsets.filter((_, i) => i < 32 && (bits & (1 << i)) !== 0);
    return { ...key, invisibleTime: numberField(fields, 'it', 0), offsets, acknowledged };
  });
}

/** Parses an acknowledgement. Returns null if it is malformed. */
export function readAcknowledgement(body: Uint8Array, defaultBrokerName: string): PopAcknowledgement | null {
  return readable(body, (fields) => {
    const key = readKey(fields, defaultBrokerName);
    if (key === null) return null;
    const list = numbers(fields.aol ?? fields.ackOffsetList);
    return { ...key, offsets: list.length > 0 ? list : [numberOf(fields, 'ao', 'ackOffset')] };
  });
}

function readable<T>(body: Uint8Array, read: (fields: BodyFields) => T | null): T | null {
  try {
    return read(parseFields(body, 'record of POP'));
  } catch (thrown) {
    if (thrown instanceof SwitchlabError) return null;
    throw thrown;
  }
}

function readKey(fields: BodyFields, defaultBrokerName: string): PopBatchKey | null {
  const topic = textField(fields, 't') ?? textField(fields, 'topic');
  const group = textField(fields, 'c') ?? textField(fields, 'consumerGroup');
  if (topic === null || group === null) return null;
  return {
    topic,
    group,
    queueId: numberOf(fields, 'q', 'queueId'),
    startOffset: numberOf(fields, 'so', 'startOffset'),
    popTime: numberOf(fields, 'pt', 'popTime'),
    brokerName: textField(fields, 'bn') || textField(fields, 'brokerName') || defaultBrokerName,
  };
}

/** Reads a field by its short name, or by the long name that some acknowledgements use. */
function numberOf(fields: BodyFields, short: string, long: string): number {
  return numberField(fields, fields[short] === undefined ? long : short, 0);
}

function numbers(list: unknown): number[] {
  return Array.isArray(list) ? list.map(Number) : [];
}
