// The state of orderly POP per queue and group, as stored in config/consumerOrderInfo.json:
//   {"a":attemptId,"cm":acknowledged bits,"i":invisibleTime,"l":last consume time,"o":[first offset, deltas, …],
//    "oc":{<offset>:earlier deliveries},"ot":{<offset>:time visible again},"popTime":ms}
import { type BodyFields, fieldsOf, readIntKeyedMap, numberField, textField } from '../../remoting/bodies/fields.ts';

/** A group's in-flight batch in one queue, for orderly POP. */
export interface OrderInfo {
  readonly attemptId: string | null;
  /** When the batch was popped, in ms since the epoch. */
  readonly popTime: number;
  readonly invisibleTime: number;
  readonly offsets: readonly number[];
  readonly acknowledged: ReadonlySet<number>;
  /** The number of earlier deliveries, by offset. */
  readonly consumedTimes: ReadonlyMap<number, number>;
  /** The time at which a message becomes visible, by offset, if it differs from the batch's. */
  readonly visibleAt: ReadonlyMap<number, number>;
  readonly lastConsumeMs: number;
}

export interface OrderlyPop {
  readonly attemptId: string | null;
  readonly popTime: number;
  readonly invisibleTime: number;
  readonly offsets: readonly number[];
}

/**
 * Returns the time (ms since the epoch) until which unacknowledged messages block the queue, or 0 if there are none.
 * The POP attempt that received the batch is never blocked, so that it can retry.
 */
export function orderlyBlockedUntil(info: OrderInfo, attemptId: string | null): number {
  if (info.attemptId !== null && info.attemptId === attemptId) return 0;
  const open = info.offsets.filter((offset) => !info.acknowledged.has(offset));
  return Math.max(0, ...open.map((offset) => info.visibleAt.get(offset) ?? info.popTime + info.invisibleTime));
}

export function orderInfoAfterPop(former: OrderInfo | undefined, pop: OrderlyPop): OrderInfo {
  const fresh = {
    ...pop,
    acknowledged: new Set<number>(),
    visibleAt: new Map<number, number>(),
    lastConsumeMs: pop.popTime,
  };
  if (former === undefined) return { ...fresh, consumedTimes: new Map() };
  if (former.attemptId !== null && former.attemptId === pop.attemptId) {
    return { ...fresh, consumedTimes: former.consumedTimes };
  }
  const again = pop.offsets.filter((offset) => former.offsets.includes(offset));
  return {
    ...fresh,
    consumedTimes: new Map(again.map((offset) => [offset, (former.consumedTimes.get(offset) ?? 0) + 1])),
  };
}

/** Returns the state after the message at `offset` is acknowledged, or null if that message is not in the batch. */
export function orderInfoAfterAck(info: OrderInfo, offset: number): OrderInfo | null {
  if (!info.offsets.includes(offset)) return null;
  return { ...info, acknowledged: new Set([...info.acknowledged, offset]) };
}

export function withNewVisibleTime(info: OrderInfo, offset: number, visibleAtMs: number): OrderInfo {
  return { ...info, visibleAt: new Map([...info.visibleAt, [offset, visibleAtMs]]) };
}

/** The offset to commit: the first unacknowledged message, or the one after the batch. */
export function orderlyCommitOffset({ offsets, acknowledged }: OrderInfo): number {
  return offsets.find((offset) => !acknowledged.has(offset)) ?? offsets.at(-1)! + 1;
}

/**
 * Formats the entries of the response field `orderCountInfo`: the redelivery count of each message, followed by a count
 * for the queue.
 */
export function formatOrderCounts({ offsets, consumedTimes }: OrderInfo, retry: string, queueId: number): string[] {
  const each = Array.from(consumedTimes, ([offset, times]) => `${retry} qo${queueId}%${offset} ${times}`);
  const isAllKnown = consumedTimes.size > 0 && consumedTimes.size === offsets.length;
  return [...each, `${retry} ${queueId} ${isAllKnown ? Math.min(...consumedTimes.values()) : 0}`];
}

export function orderInfoFields(info: OrderInfo): object {
  const { offsets, acknowledged, consumedTimes, visibleAt } = info;
  const [first = 0, ...others] = offsets;
  return {
    a: info.attemptId,
    cm: offsets.reduce((bits, offset, i) => bits + (acknowledged.has(offset) ? 2 ** i : 0), 0),
    i: info.invisibleTime,
    l: info.lastConsumeMs,
    o: [first, ...others.map((offset) => offset - first)],
    oc: consumedTimes,
    ot: visibleAt.size === 0 ? null : visibleAt,
    popTime: info.popTime,
  };
}

/** Returns null for an entry without messages. Throws BODY_MALFORMED. */
export function readOrderInfo(value: unknown): OrderInfo | null {
  const fields: BodyFields = fieldsOf(value, 'order info');
  const [first, ...distances] = Array.isArray(fields.o) ? fields.o.map(Number) : [];
  if (first === undefined) return null;
  const offsets = [first, ...distances.map((distance) => first + distance)];
  const bits = numberField(fields, 'cm', 0);
  return {
    attemptId: textField(fields, 'a'),
    popTime: numberField(fields, 'popTime', 0),
    invisibleTime: numberField(fields, 'i', 0),
    offsets,
    acknowledged: new Set(offsets.filter((_, i) => Math.floor(bits / 2 ** i) % 2 === 1)),
    consumedTimes: readIntKeyedMap(fields.oc, 'oc', Number),
    visibleAt: readIntKeyedMap(fields.ot, 'ot', Number),
    lastConsumeMs: numberField(fields, 'l', 0),
  };
}
