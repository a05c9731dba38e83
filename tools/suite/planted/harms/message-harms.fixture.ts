// Changes recorded readings into those of a server that harms a message. A harm touches only what a reading has observed.
import { progressOf, type PendingHistory } from '../../../lab/judge/invariants/pending.ts';
import type { Reading } from '../../../lab/judge/judge.ts';
import type { Served } from '../../../lab/judge/presence.ts';
import type { TappedDelivery } from '../../../lab/judge/program/traffic.ts';
import type { WorkloadSend } from '../../../lab/judge/workload.ts';
import { clientRecoveryMs } from '../../../lab/judge/deadlines.ts';
import { keysOf } from '../../../lab/judge/history/ledger.ts';
import { messageKinds } from '../../../lab/traffic/workload/kinds.ts';
import { withoutMessages } from '../../conformance/fixture/damage.ts';
import type { ProgramEvidence } from '../../../lab/judge/program/evidence.ts';

/** Returns null if the readings have nothing that the harm would show in. */
export type Harm = (readings: readonly Reading[]) => readonly Reading[] | null;

type Row = Served & {
  readonly heldFor?: string;
  readonly reconsumeTimes?: number;
  readonly contents?: readonly number[];
};
type Change = <One extends Row>(rows: readonly One[]) => One[];
type Kind = 'ordinary' | PendingHistory['kind'];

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

/** The message changes places with a later one of its queue. */
export const reordered = ofOne('ordinary', (reading, key) =>
  withServed(reading, (rows) => {
    const one = rows.find((row) => row.key === key);
    const queue = rows.filter(({ topic, queueId }) => topic === one?.topic && queueId === one?.queueId);
    const other = queue[Math.floor(queue.length * 0.6)];
    return rows.map((row) =>
      row === one
        ? { ...row, key: other!.key, contents: other!.contents }
        : one && row === other
          ? { ...row, key, contents: one.contents }
          : row,
    );
  }),
);

export const undelivered = ofOne('ordinary', withoutDelivery);

/** The master keeps a POP or retried message in its topic, and holds any other back for ever. */
export function neverArrives(kind: PendingHistory['kind']): Harm {
  return ofOne(kind, (reading, key) => {
    if (reading.type === 'pending' || reading.type === 'presence') return withoutMessages(reading, new Set([key]));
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
    [...late].reduce<Reading>((reading, key) => withoutDelivery(reading, key), last),
  );
};

function ofOne(kind: Kind, change: (reading: Reading, key: string) => Reading): Harm {
  return (readings) => {
    const keys = readings.map((reading) => keysOfKind(reading, kind)).find(({ length }) => length > 0) ?? [];
    // Not the very first, which a program's consumer may have subscribed too late for.
    const key = keys[Math.floor(keys.length / 5)];
    return key === undefined ? null : readings.map((reading) => change(reading, key));
  };
}

/** The acknowledged messages of a kind that must arrive. */
function keysOfKind(reading: Reading, kind: Kind): string[] {
  const acknowledged = (rows: readonly { readonly key: string; readonly outcome?: string }[]) =>
    rows.filter(({ outcome = 'SEND_OK' }) => outcome === 'SEND_OK').map(({ key }) => key);
  if (reading.type === 'stored') return kind === 'ordinary' ? acknowledged(reading.ledger.attempts) : [];
  if (reading.type === 'presence') {
    const own = reading.kind === 'message' ? 'ordinary' : reading.kind === 'scheduled' ? 'timer' : reading.kind;
    return own === kind ? acknowledged(reading.sent) : [];
  }
  if (reading.type === 'pending')
    return reading.history.kind === kind
      ? acknowledged(progressOf(reading.history, []).filter((one) => one.wasHeld && !one.isWithdrawn))
      : [];
  if (reading.type === 'workload') {
    const isOfKind = (send: WorkloadSend) =>
      kind === 'transaction' ? send.decision === 'COMMIT_MESSAGE' : send.kind === kind;
    return acknowledged(
      kind === 'retry'
        ? (reading.failed ?? []).filter(({ topic }) => topic !== messageKinds.pop.topic)
        : reading.sends.filter((send) => isOfKind(send) && !reading.failed?.some(({ key }) => key === send.key)),
    );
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

function except(key: string): Change {
  return (rows) => rows.filter((row) => row.key !== key);
}

function withServed(reading: Reading, change: Change): Reading {
  if (reading.type === 'stored')
    return { ...reading, master: { ...reading.master, readable: change(reading.master.readable) } };
  if (reading.type === 'ledger')
    return { ...reading, messages: { ...reading.messages, readable: change(reading.messages.readable) } };
  if (reading.type === 'presence') return { ...reading, served: reading.served && change(reading.served) };
  if (reading.type === 'workload') return { ...reading, served: change(reading.served) };
  return reading.type === 'program-traffic' ? { ...reading, log: change(reading.log) } : reading;
}

/** @param stays selects the deliveries to a program that still happen */
function withoutDelivery(reading: Reading, key: string, stays?: (delivery: TappedDelivery) => boolean): Reading {
  if (reading.type === 'stored')
    return { ...reading, ledger: { ...reading.ledger, deliveries: except(key)(reading.ledger.deliveries) } };
  if (reading.type === 'presence') return { ...reading, delivered: reading.delivered?.difference(new Set([key])) };
  if (reading.type === 'workload') return { ...reading, deliveries: except(key)(reading.deliveries) };
  if (reading.type !== 'program-traffic') return reading;
  const { traffic, events, period } = reading;
  const { names, fields = {} } = traffic.sends.find((send) => send.key === key)!;
  const ids = new Set([...names, ...Object.values(fields)]);
  return {
    ...reading,
    traffic: { ...traffic, deliveries: traffic.deliveries.filter((one) => one.key !== key || stays?.(one)) },
    events: { ...events, processed: new Map([...events.processed].filter(([id]) => !ids.has(id))) },
    // The lab waits for a message that is outstanding.
    period: { ...period, readMs: period.readMs + 2 * clientRecoveryMs },
  };
}

/** A program's POP consumer does not acknowledge the message, and never gets it again. */
function withoutRedelivery(reading: ProgramEvidence, key: string): ProgramEvidence {
  const unread = withoutDelivery(reading, key) as ProgramEvidence;
  const popped = { ...reading.traffic.deliveries.find((one) => one.key === key)!, isAcknowledged: false };
  return { ...unread, traffic: { ...unread.traffic, deliveries: [...unread.traffic.deliveries, popped] } };
}
