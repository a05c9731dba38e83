// Changes recorded readings into those of a server that harms a message. A harm touches only what a reading has
// observed.
import type { HistoryReading } from '../../../lab/judge/judge.ts';
import type { TappedDelivery } from '../../../lab/judge/program/traffic.ts';
import { clientRecoveryMs } from '../../../lab/judge/deadlines.ts';
import { keysOf, type SendRow, type ServedMessage } from '../../../lab/judge/history/ledger.ts';
import { messageKinds } from '../../../lab/traffic/workload/kinds.ts';
import { withoutMessages } from '../../conformance/fixture/damage.ts';
import type { ProgramEvidence } from '../../../lab/judge/program/evidence.ts';
import { deliveryKindOf, isAcknowledged } from '../../../lab/judge/history/rows.ts';
import { deliveryProgressByKey } from '../../../lab/judge/messages/held-messages.ts';

/** Returns null if the readings have nothing that the harm would show in. */
export type Harm = (readings: readonly HistoryReading[]) => readonly HistoryReading[] | null;

type Row = ServedMessage & {
  readonly heldFor?: string;
  readonly reconsumeTimes?: number;
  readonly contents?: readonly number[];
};
type Change = <One extends Row>(rows: readonly One[]) => One[];
type Kind = 'ordinary' | 'timer' | 'transaction' | 'retry' | 'pop';

export const lost = ofOne('ordinary', (reading, key) =>
  withoutMessages(withServed(reading, except(key)), new Set([key])),
);

export const altered = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) =>
    rows.map((row) => (row.key === key ? { ...row, altered: 'without their tags', contents: [] } : row)),
  ),
);

export const invented = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) => {
    const model = rows.find((row) => row.key === key);
    return model === undefined ? [...rows] : [...rows, { ...model, key: 'invented', queueOffset: 1e9 }];
  }),
);

/** The master stores the message again, at the end of its queue, although no send was repeated for that. */
export const duplicated = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) => {
    const model = rows.find((row) => row.key === key && row.queueOffset !== undefined);
    return model === undefined ? [...rows] : [...rows, { ...model, queueOffset: 1e9, physicalOffset: 1e12 }];
  }),
);

/**
 * A timer or delayed message reaches its topic and its consumer 5 s before it is due. Null if no reading has such
 * times.
 */
export const firesEarly: Harm = (readings) => {
  const timers = readings.flatMap(timedTimersOf);
  const { key, dueMs } = timers[Math.floor(timers.length / 5)] ?? {};
  if (dueMs === undefined) return null;
  const earlyMs = dueMs - 5_000;
  const early = <One extends Row>(rows: readonly One[], time: object) =>
    rows.map((row) => (row.key === key ? { ...row, ...time } : row));
  return readings.map((reading) => {
    if (reading.type !== 'program-traffic') return withServed(reading, (rows) => early(rows, { storedMs: earlyMs }));
    const { traffic } = reading;
    return { ...reading, traffic: { ...traffic, deliveries: early(traffic.deliveries, { atMs: earlyMs }) } };
  });
};

/** The acknowledged timer and delayed messages for which a reading has the time of their arrival. */
function timedTimersOf(reading: HistoryReading): readonly SendRow[] {
  const among = (sends: readonly SendRow[], arrivals: readonly ServedMessage[]) => {
    const arrived = keysOf(arrivals);
    return sends.filter(isAcknowledged).filter(({ key, dueMs }) => dueMs !== undefined && arrived.has(key));
  };
  if (reading.type === 'program-traffic') return among(reading.traffic.sends, reading.traffic.deliveries);
  if (reading.type !== 'messages') return [];
  return among(reading.sends, reading.stored?.filter(({ storedMs }) => storedMs !== undefined) ?? []);
}

/** The message changes places with a later one of its queue. */
export const reordered = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) => {
    const found = rows.find((row) => row.key === key);
    const queue = rows.filter(({ topic, queueId }) => topic === found?.topic && queueId === found?.queueId);
    const other = queue[Math.floor(queue.length * 0.6)];
    return rows.map((row) =>
      row === found
        ? { ...row, key: other!.key, contents: other!.contents }
        : found && row === other
          ? { ...row, key, contents: found.contents }
          : row,
    );
  }),
);

export const undelivered = ofOne('ordinary', withoutDelivery);

/** The master keeps a POP or retried message in its topic, and holds any other back for ever. */
export function neverArrives(kind: Exclude<Kind, 'ordinary'>): Harm {
  return ofOne(kind, (reading, key) => {
    if (reading.type === 'messages' && reading.untilMs === undefined) return withoutMessages(reading, new Set([key]));
    if (reading.type === 'program-traffic' && kind === 'retry')
      return withServed(
        withoutDelivery(reading, key, ({ reconsumeTimes }) => reconsumeTimes === 0),
        (rows) => rows.filter((row) => row.key !== key || row.reconsumeTimes === 0),
      );
    if (reading.type === 'program-traffic' && kind === 'pop') return withoutRedelivery(reading, key);
    const unread = withoutDelivery(reading, key);
    if (kind === 'pop' || kind === 'retry') return unread;
    return withServed(unread, (rows) => rows.filter((row) => row.key !== key || row.heldFor !== undefined));
  });
}

/** No broker has the topic of the ordinary messages any more. */
export const topicVanishes = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) => {
    const model = rows.find((row) => row.key === key);
    return rows.filter(({ topic }) => model === undefined || topic !== model.topic);
  }),
);

/** A program's consumer gets nothing after the failure. */
export const programStarves: Harm = (readings) => {
  const last = readings.findLast((reading) => reading.type === 'program-traffic');
  if (last === undefined) return null;
  const late = keysOf(last.traffic.deliveries.filter(({ atMs }) => atMs > last.period.faultMs));
  return readings.with(
    readings.indexOf(last),
    [...late].reduce<HistoryReading>((reading, key) => withoutDelivery(reading, key), last),
  );
};

function ofOne(kind: Kind, change: (reading: HistoryReading, key: string) => HistoryReading): Harm {
  return (readings) => {
    const keys = readings.map((reading) => keysOfKind(reading, kind)).find(({ length }) => length > 0) ?? [];
    // Not the very first, which a program's consumer may have subscribed too late for.
    const key = keys[Math.floor(keys.length / 5)];
    return key === undefined ? null : readings.map((reading) => change(reading, key));
  };
}

/** The acknowledged messages of a kind that must arrive. */
function keysOfKind(reading: HistoryReading, kind: Kind): string[] {
  const acknowledged = (rows: readonly { readonly key: string; readonly outcome?: string }[]) =>
    rows.filter(({ outcome = 'SEND_OK' }) => outcome === 'SEND_OK').map(({ key }) => key);
  if (reading.type === 'messages') {
    const { sends, failed = [], untilMs } = reading;
    if (kind === 'retry' && untilMs !== undefined)
      return acknowledged(failed.filter(({ topic }) => topic !== messageKinds.pop.topic));
    const progress = deliveryProgressByKey(reading);
    const failedKeys = keysOf(failed);
    const mustArrive = ({ key, decision }: SendRow) => {
      const { wasHeld = true, isRecalled } = progress.get(key) ?? {};
      return wasHeld && !isRecalled && decision !== 'ROLLBACK_MESSAGE' && !failedKeys.has(key);
    };
    return acknowledged(sends.filter((send) => harmedKindOf(send) === kind && mustArrive(send)));
  }
  if (reading.type !== 'program-traffic') return [];
  const { sends, deliveries } = reading.traffic;
  const received = keysOf(deliveries);
  const byKind = {
    ordinary: sends.filter(({ dueMs, decisions }) => dueMs === undefined && decisions === undefined),
    timer: sends.filter(({ dueMs }) => dueMs !== undefined),
    transaction: sends.filter(({ decisions }) => decisions?.includes('commit')),
    retry: deliveries.filter(({ sentBackMs }) => sentBackMs !== undefined),
    pop: deliveries.filter(({ isAcknowledged }) => isAcknowledged === true),
  };
  return acknowledged(byKind[kind]).filter((key) => received.has(key));
}

function harmedKindOf(send: SendRow): string {
  const kind = deliveryKindOf(send);
  if (kind === 'message') return send.kind ?? 'ordinary';
  return kind === 'scheduled' ? 'timer' : kind;
}

function except(key: string): Change {
  return (rows) => rows.filter((row) => row.key !== key);
}

function withServed(reading: HistoryReading, change: Change): HistoryReading {
  if (reading.type === 'messages') return { ...reading, stored: reading.stored && change(reading.stored) };
  return reading.type === 'program-traffic' ? { ...reading, log: change(reading.log) } : reading;
}

/** @param stays selects the deliveries to a program that still happen */
function withoutDelivery(
  reading: HistoryReading,
  key: string,
  stays?: (delivery: TappedDelivery) => boolean,
): HistoryReading {
  if (reading.type === 'messages')
    return { ...reading, deliveries: reading.deliveries && except(key)(reading.deliveries) };
  if (reading.type !== 'program-traffic') return reading;
  const { traffic, events, period } = reading;
  const { names, fields = {} } = traffic.sends.find((send) => send.key === key)!;
  const ids = new Set([...names, ...Object.values(fields)]);
  return {
    ...reading,
    traffic: {
      ...traffic,
      deliveries: traffic.deliveries.filter((delivery) => delivery.key !== key || stays?.(delivery)),
    },
    events: { ...events, processed: new Map([...events.processed].filter(([id]) => !ids.has(id))) },
    // The lab waits for a message that is outstanding.
    period: { ...period, readMs: period.readMs + 2 * clientRecoveryMs },
  };
}

/** A program's POP consumer does not acknowledge the message, and never gets it again. */
function withoutRedelivery(reading: ProgramEvidence, key: string): ProgramEvidence {
  const unread = withoutDelivery(reading, key) as ProgramEvidence;
  const popped = { ...reading.traffic.deliveries.find((delivery) => delivery.key === key)!, isAcknowledged: false };
  return { ...unread, traffic: { ...unread.traffic, deliveries: [...unread.traffic.deliveries, popped] } };
}
