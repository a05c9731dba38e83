// Decides which messages of the workload must have arrived at each of a series of checks. `judgePresence` judges them.
import type { FailureFields } from '../../base/failure.ts';
import { contentsKept } from './history/contents.ts';
import { type Delivery, type Violation, violationsOf } from './history/ledger.ts';
import type { TimedDelivery } from './invariants/timers.ts';
import { allowedFate, grantedUnderLoad, type GroupEvidence } from './allowance.ts';
import { keysOf, type PresenceInput } from './presence.ts';
import { physicalOffsetOf } from './stored.ts';
import type { WorkloadSend } from '../traffic/workload/senders.ts';
import { redeliveryMs, overtakenMs } from './deadlines.ts';

export interface WorkloadReading {
  readonly sends: readonly WorkloadSend[];
  /** What the consumers have processed. */
  readonly deliveries: readonly Delivery[];
  /** What the masters served, in a read that began at `atMs`. */
  readonly served: readonly TimedDelivery[];
  readonly atMs: number;
  /** Messages that are acknowledged or due after this time are left to a later check. Infinity for the last one. */
  readonly untilMs: number;
  /** The commit log offset below which files have expired. */
  readonly expiredBelow?: number;
  /** Keys of the held messages that some replica was seen to write to their topic, and that the master's log lacks. */
  readonly truncated?: ReadonlySet<string>;
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
}

interface Absence {
  readonly send: WorkloadSend;
  readonly kind: PresenceInput['kind'];
  /** A later message has arrived, so waiting longer cannot help. */
  readonly isPassed: boolean;
}

const isHeld = ({ dueMs, decision }: WorkloadSend) => dueMs !== undefined || decision !== undefined;
const isRolledBack = ({ decision }: WorkloadSend) => decision === 'ROLLBACK_MESSAGE';

const queueOf = ({ brokerName, topic, queueId }: WorkloadSend | Delivery) => `${brokerName} ${topic} ${queueId}`;

export class WorkloadAccount {
  /** Where an earlier check found each message in the commit log. */
  readonly #found = new Map<string, number>();
  /** Keys that an earlier check has reported, or accepted as gone. */
  readonly #settled = new Set<string>();

  /** The keys of the protected messages that are missing, and may yet arrive. */
  awaited(reading: WorkloadReading): string[] {
    const allowances = reading.group && grantedUnderLoad(reading.group);
    return this.#absences(reading)
      .filter(({ send, isPassed }) => !isPassed && !(allowances && allowedFate(send, allowances, [])))
      .map(({ send }) => send.key);
  }

  /**
   * Returns the evidence for what has changed since the last call, to be passed to `checkPresence`.
   * @param hasWaited whether the awaited messages had their time, in a healthy group on a machine that was not overloaded
   * @param fields describe what preceded the check
   */
  settle(reading: WorkloadReading, hasWaited: boolean, fields?: FailureFields): PresenceInput[] {
    const { served, group, truncated } = reading;
    const absences = this.#absences(reading);
    const absent = keysOf(absences.map(({ send }) => send));
    const places = new Map(served.map(({ key, physicalOffset }) => [key, physicalOffset]));
    const arrived = this.#due(reading).filter(({ key }) => !absent.has(key) && !this.#found.has(key));
    for (const send of arrived) this.#found.set(send.key, places.get(send.key) ?? physicalOffsetOf(send));
    const idOf = ({ send, kind, isPassed }: Absence) => {
      const id = truncated?.has(send.key) ? 'delivery-truncated' : isPassed ? 'skipped' : 'stalled';
      return kind === 'message' ? undefined : id;
    };
    const losses = Array.from(
      Map.groupBy(absences, (one) => `${one.kind} ${idOf(one)}`).values(),
      (same): PresenceInput => ({
        kind: same[0]!.kind,
        marks: { id: idOf(same[0]!), fields, ...(same.some(({ isPassed }) => isPassed) && { isOvertaken: true }) },
        sent: same.map(({ send }) => send),
        found: new Set(),
        late: keysOf(same.filter(({ isPassed }) => !isPassed && !hasWaited).map(({ send }) => send)),
        group,
      }),
    );
    for (const key of absent) this.#settled.add(key);
    const found = keysOf(arrived.filter((send) => !isRolledBack(send)));
    return [
      {
        kind: 'message',
        sent: arrived.map(({ key }) => ({ key })),
        found,
        deleted: keysOf(arrived.filter(isRolledBack)),
      },
      ...losses,
    ];
  }

  #due({ sends, deliveries, served, untilMs }: WorkloadReading): WorkloadSend[] {
    const [stored, consumed] = [keysOf(served), keysOf(deliveries)];
    const dueMsOf = ({ kind, key, answeredMs, dueMs = 0 }: WorkloadSend) => {
      const isSlow =
        (kind === 'transactional' && !stored.has(key)) || (kind === 'pop' && stored.has(key) && !consumed.has(key));
      return Math.max(dueMs, answeredMs + (isSlow ? redeliveryMs : 0));
    };
    return sends.filter(
      (send) => send.outcome === 'SEND_OK' && !this.#settled.has(send.key) && dueMsOf(send) < untilMs,
    );
  }

  #absences(reading: WorkloadReading): Absence[] {
    const { sends, deliveries, served, atMs, expiredBelow = 0 } = reading;
    const [stored, consumed] = [new Map(served.map((row) => [row.key, row])), keysOf(deliveries)];

    const ends = new Map(served.map((row) => [queueOf(row), row.queueOffset]));
    const longAgo = sends.filter(
      ({ key, dueMs }) => dueMs !== undefined && (stored.get(key)?.storedMs ?? atMs) + overtakenMs < atMs,
    );
    const isOvertaken = (send: WorkloadSend) =>
      longAgo.some(
        (other) => queueOf(other) === queueOf(send) && other.sentMs > send.answeredMs && other.dueMs! > send.dueMs!,
      );
    return this.#due(reading).flatMap((send): Absence[] => {
      const { key, kind } = send;
      if (isRolledBack(send) || (this.#found.get(key) ?? Infinity) < expiredBelow) return [];
      if (stored.has(key)) return kind === 'pop' && !consumed.has(key) ? [{ send, kind, isPassed: false }] : [];
      if (kind === 'transactional') return [{ send, kind: 'transaction', isPassed: false }];
      if (isHeld(send)) return [{ send, kind: 'timer', isPassed: isOvertaken(send) }];
      return [{ send, kind: 'message', isPassed: (ends.get(queueOf(send)) ?? -1) >= send.queueOffset! }];
    });
  }
}

/** The served messages, without the queues from which a consumed message has vanished: their consumer was ahead, and may have skipped some. */
export function inUntruncatedQueues({
  served,
  deliveries,
  expiredBelow = 0,
}: Pick<WorkloadReading, 'served' | 'deliveries' | 'expiredBelow'>): TimedDelivery[] {
  const placeOf = ({ key, physicalOffset }: Delivery) => `${key} ${physicalOffset}`;
  const places = new Set(served.map(placeOf));
  const vanished = deliveries.filter((row) => row.physicalOffset >= expiredBelow && !places.has(placeOf(row)));
  const truncated = new Set(vanished.map(queueOf));
  return served.filter((row) => !truncated.has(queueOf(row)));
}

/** Violations among the messages that are served, whichever are missing. */
export function wronglyServed({ sends, served }: Pick<WorkloadReading, 'sends' | 'served'>): Violation[] {
  const sent = new Map(sends.map((send) => [send.key, send]));
  const where = (isWrong: (send: WorkloadSend, row: TimedDelivery) => boolean) =>
    served.filter((row) => sent.has(row.key) && isWrong(sent.get(row.key)!, row));
  const moved = where(
    (send, row) => !isHeld(send) && send.outcome === 'SEND_OK' && send.queueOffset !== row.queueOffset,
  );
  const disordered = served.filter((row, i) => {
    const before = served[i - 1];
    return (
      before?.address === row.address &&
      before.topic === row.topic &&
      before.queueId === row.queueId &&
      before.queueOffset >= row.queueOffset
    );
  });
  return [
    ...violationsOf('one-value-per-place', moved, 'messages are not at the queue offset of their acknowledgement'),
    ...violationsOf('order-within-queue', disordered, 'messages follow one with the same or a higher queue offset'),
    ...violationsOf('rolled-back-never', where(isRolledBack), 'messages are readable although they were rolled back'),
    ...violationsOf(
      'timer-not-early',
      where(({ dueMs = 0 }, { storedMs }) => storedMs < dueMs),
      'timer messages were delivered early',
    ),
    ...contentsKept(sends, served, 'messages'),
  ];
}
