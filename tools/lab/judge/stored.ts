// Judges the ordinary messages of a ledger by what the master served.
import {
  checkHistory,
  type MessageEvidence,
  missingDeliveries,
  acknowledgedOf,
  checksWithEvidence,
} from './invariants/checker.ts';
import {
  type Delivery,
  type SendAttempt,
  type Violation,
  physicalOffsetOf,
  keysOf,
  repeatedRows,
} from './history/ledger.ts';
import type { Judgement } from './account.ts';
import { Allowances } from './allowance.ts';
import { withOrigins } from './origins.ts';
import type { BaseReading, GroupEvidence, MasterStanding } from './history/reading.ts';
import { classify } from './classify.ts';
import type { Sighting, Earlier } from './sighting.ts';
import { checksIf } from './checks.ts';

export interface MasterAnswer {
  readonly name: string;
  readonly address: string;
  readonly readable: readonly Delivery[];
  readonly standing: MasterStanding;
  /** The keys in its commit log files. Null if nothing was missing, or if the files cannot tell. */
  readonly logKeys: ReadonlySet<string> | null;
}

export interface StoredEvidence extends BaseReading {
  readonly type: 'stored';
  readonly group: GroupEvidence;
  readonly ledger: Omit<MessageEvidence, 'readable' | 'mayLose'>;
  readonly master: MasterAnswer;
  /** The start of the master's log, if the scenario lets it delete old files or copy only the last. */
  readonly minOffset?: number;
  /** The group may be unhealthy, so a message in the master's log need not be served yet. */
  readonly acceptsUnserved?: boolean;
  /** The addresses of the in-sync replicas whose logs the check needs. Null if they could not be determined. */
  readonly members?: readonly string[] | null;
  /** Consumers must have received what was acknowledged before this time. */
  readonly deliveredUntilMs?: number;
}

export type StoredInput = Omit<StoredEvidence, 'type' | 'atMs'>;
type Row = SendAttempt | Delivery;

/** The checks that examine only what was read. An incomplete read, or a read from the wrong broker, cannot make them fail. */
const inAnyRead: ReadonlySet<string> = new Set(['contents', 'nothing-invented', 'filter-position']);

export function judgeStored(reading: StoredInput, earlier: Earlier): Judgement {
  const { group, ledger, master, members = [] } = reading;
  const read = interpreted(reading, earlier.reported);
  const { lost, violations } = checkHistory(read.required);
  const certain = violations.length === 0 ? [] : certainViolations(reading, read);
  const others = violations
    .map((one) =>
      certain.some(({ check }) => check === one.check) ? one : Object.assign(one, { dependsOnTiming: true as const }),
    )
    .map((one) => withOrigins(one, ledger.attempts, group));
  const acknowledged = ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const sightings = acknowledged.map(read.sightingOf);
  // A consumer skips the messages that reuse the offsets of lost ones, so deliveries count only if nothing else is wrong.
  const own = classify(
    others.length + lost.length > 0 ? sightings : withDeliveries(sightings, reading),
    { group, wait: 'full' },
    earlier,
  );
  return {
    fates: own.fates,
    violations: [...own.violations, ...others],
    checked: [
      ...own.checked,
      ...checksWithEvidence(read.required),
      ...checksIf(reading.deliveredUntilMs !== undefined && acknowledged.length > 0, 'no-skip'),
    ],
    duplicates: keysOf(repeatedRows(master.readable)),
    awaited: [...own.awaited!, ...keysOf(missingDeliveries(read.required).filter((row) => !read.isGone(row)))],
    settles: [
      ...own.settles!,
      ...others.flatMap(({ keys = [] }) => keys),
      ...(master.standing === 'confirmed' ? vanishedDeliveries(reading) : []),
    ],
    lacksAnswer: !members?.every((member) => ledger.replicas.some(({ address }) => address === member)),
  };
}

/** The keys of messages that were never acknowledged, reached a consumer, and are gone. A later check must not blame its own fault. */
function vanishedDeliveries({ ledger, master }: StoredInput): string[] {
  const acknowledged = ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const others = new Set([...acknowledged, ...master.readable].map(({ key }) => key));
  return ledger.deliveries.map(({ key }) => key).filter((key) => !others.has(key));
}

interface Read {
  /** The input of the checker, in which the messages that need not be served are optional. */
  readonly required: MessageEvidence;
  readonly isPresent: (row: Row) => boolean;
  readonly sightingOf: (send: SendAttempt) => Sighting;
  /** Whether a missing message will never appear: its queue was read beyond its offset, or the commit log lacks it. */
  readonly isGone: (row: Row) => boolean;
}

function interpreted(
  { group, ledger, master, minOffset = 0, acceptsUnserved }: StoredInput,
  reported: ReadonlySet<string>,
): Read {
  const { readable, logKeys, standing } = master;
  const served = new Set(readable.map(({ key }) => key));
  const lastRead = new Map(readable.map((row) => [row.queueId, row]));
  // A queue is built in the order of the log, so it has also passed a message if it has one from later in the log.
  const isPassed = (row: Row) => {
    const last = lastRead.get(row.queueId);
    return last !== undefined && (last.queueOffset >= row.queueOffset! || last.physicalOffset > physicalOffsetOf(row));
  };
  const isUnserved = (row: Row) => !served.has(row.key) && logKeys?.has(row.key) === true;
  const isAccepted = (row: Row) => acceptsUnserved === true && isUnserved(row) && !isPassed(row);
  const isDeleted = (row: Row) => minOffset > 0 && physicalOffsetOf(row) < minOffset;
  // Records beyond the last served message may be what a truncation has left in the file.
  const servedEnd = readable.reduce((end, { physicalOffset }) => Math.max(end, physicalOffset), 0);
  const isOptional = (row: Row) => reported.has(row.key) || isDeleted(row) || isAccepted(row);
  const isPresent = (row: Row) => served.has(row.key) || isAccepted(row);
  const isGone = (row: Row) => standing === 'confirmed' && (isPassed(row) || logKeys?.has(row.key) === false);
  const stateOf = (row: Row): Sighting['state'] => {
    if (standing === 'replaced') return 'unread';
    if (isPresent(row)) return 'found';
    if (isDeleted(row)) return 'deleted';
    return isGone(row) ? 'gone' : 'unserved';
  };
  const servedQueues = new Set(acknowledgedOf(ledger.attempts, readable).map(({ queueId }) => queueId));
  return {
    required: withOptional({ ...ledger, mayLose: new Allowances(group).periods, readable }, isOptional),
    isPresent,
    isGone,
    sightingOf: (send) => ({
      key: send.key,
      kind: 'message',
      state: stateOf(send),
      send,
      isIntact: isPresent(send) || (isUnserved(send) && physicalOffsetOf(send) < servedEnd),
      traits: [
        ...(isUnserved(send) ? ['in-log' as const] : []),
        ...(servedQueues.has(send.queueId) ? [] : ['empty-queue' as const]),
      ],
    }),
  };
}

/** The violations that remain if replication was as slow as the machine, and all late messages arrive. */
function certainViolations(
  { group, master }: StoredInput,
  { required, isPresent, isGone }: Read,
): readonly Violation[] {
  const { violations } = checkHistory({
    ...withOptional(required, (row) => !isPresent(row) && !isGone(row)),
    mayLose: [group.tolerance, { of: 'settings' } as const].flatMap(
      (tolerance) => new Allowances({ ...group, tolerance }, group.stretch).periods,
    ),
    replicas: required.givesOutSafely ? required.replicas : [],
  });
  return master.standing === 'confirmed' ? violations : violations.filter(({ check }) => inAnyRead.has(check));
}

function withDeliveries(sightings: readonly Sighting[], { ledger, deliveredUntilMs = 0 }: StoredInput): Sighting[] {
  const delivered = keysOf(ledger.deliveries);
  return sightings.map((one) =>
    one.send!.answeredMs < deliveredUntilMs && !delivered.has(one.key)
      ? { key: one.key, kind: 'delivery', state: 'missing' }
      : one,
  );
}

/** Returns the evidence in which these messages may or may not be readable. */
function withOptional(evidence: MessageEvidence, isOptional: (row: Row) => boolean): MessageEvidence {
  return {
    ...evidence,
    attempts: evidence.attempts.map((one) =>
      one.outcome === 'SEND_OK' && isOptional(one) ? { ...one, outcome: 'unknown' } : one,
    ),
    deliveries: evidence.deliveries.filter((one) => !isOptional(one)),
  };
}
