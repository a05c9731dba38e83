// Judges the ordinary messages of a ledger by what the master served.
import { parseOffsetMsgId } from '../../../reference-impl/message/ids.ts';
import { checkHistory, type CheckResult, type MessageEvidence, missingMessages } from './invariants/checker.ts';
import { type Delivery, type SendAttempt, type Violation, violationsOf } from './history/ledger.ts';
import type { Fate, Judgement } from './account.ts';
import { allowedFate, granted, grantedUnderLoad, type GroupEvidence } from './allowance.ts';
import { withLossContext, withOrigins } from './loss-context.ts';
import type { SavedCheck } from './history/reading.ts';

export interface MasterAnswer {
  readonly name: string;
  readonly address: string;
  readonly readable: readonly Delivery[];
  /** After the read: `confirmed` as master, `replaced` by another broker, or `listed` without either. */
  readonly standing: 'confirmed' | 'listed' | 'replaced';
  /** The keys in its commit log files. Null if nothing was missing, or if the files cannot tell. */
  readonly logKeys: ReadonlySet<string> | null;
}

export interface StoredEvidence extends SavedCheck {
  readonly type: 'stored';
  readonly group: GroupEvidence;
  readonly ledger: Omit<MessageEvidence, 'readable' | 'mayLose' | 'brokerAt'>;
  readonly master: MasterAnswer;
  /** Keys that earlier checks have reported, or accepted as lost. */
  readonly settled?: ReadonlySet<string>;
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

export function judgeStored(evidence: StoredEvidence): Judgement & CheckResult {
  const {
    group: { history },
    ledger,
    members = [],
  } = evidence;
  const read = interpreted(evidence);
  const { required } = read;
  const { lost, violations } = checkHistory(required);
  const certain = violations.length === 0 ? [] : certainViolations(evidence, read);
  const marked = violations.map((one) =>
    certain.some(({ check }) => check === one.check) ? one : Object.assign(one, { dependsOnTiming: true as const }),
  );
  const all = marked.length + lost.length > 0 ? marked : undelivered(evidence);
  return {
    lost,
    fates: fatesOf(evidence, read),
    lacksAnswer: !members?.every((member) => ledger.replicas.some(({ address }) => address === member)),
    violations: withLossContext(withOrigins(all, required, history), required, history),
  };
}

/** How many protected messages are missing, and how many of them may yet appear. */
export function countMissing(evidence: StoredInput): { readonly missing: number; readonly pending: number } {
  const { required, isGone } = interpreted(evidence);
  const missing = missingMessages(required);
  return { missing: missing.length, pending: missing.filter((row) => !isGone(row)).length };
}

/** The keys of messages that were never acknowledged, reached a consumer, and are gone. A later check must not blame its own fault. */
export function vanishedDeliveries({ ledger, master }: StoredInput): string[] {
  const acknowledged = ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const others = new Set([...acknowledged, ...master.readable].map(({ key }) => key));
  return ledger.deliveries.map(({ key }) => key).filter((key) => !others.has(key));
}

interface Read {
  /** The input of the checker, in which the messages that need not be served are optional. */
  readonly required: MessageEvidence;
  readonly isPresent: (row: Row) => boolean;
  readonly isDeleted: (row: Row) => boolean;
  /** Whether a missing message will never appear: its queue was read beyond its offset, or the commit log lacks it. */
  readonly isGone: (row: Row) => boolean;
}

function interpreted({ group, ledger, master, settled, minOffset = 0, acceptsUnserved }: StoredInput): Read {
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
  const intact = new Set(
    ledger.attempts.filter((row) => isUnserved(row) && physicalOffsetOf(row) < servedEnd).map(({ key }) => key),
  );
  const isOptional = (row: Row) => settled?.has(row.key) === true || isDeleted(row) || isAccepted(row);
  return {
    required: withOptional({ ...ledger, ...granted(group), readable, intact }, isOptional),
    isPresent: (row) => served.has(row.key) || isAccepted(row),
    isDeleted,
    isGone: (row) => standing === 'confirmed' && (isPassed(row) || logKeys?.has(row.key) === false),
  };
}

function fatesOf({ group, ledger, master, settled }: StoredEvidence, read: Read): Map<string, Fate> {
  const allowances = grantedUnderLoad(group);
  const fateOf = (attempt: SendAttempt): Fate => {
    if (master.standing === 'replaced') return { class: 'unchecked' };
    if (read.isPresent(attempt)) return { class: 'found' };
    if (read.isDeleted(attempt)) return { class: 'deleted' };
    if (settled?.has(attempt.key)) return { class: 'unchecked' };
    const allowed = read.required.intact?.has(attempt.key) ? undefined : allowedFate(attempt, allowances, group.copies);
    return allowed ?? { class: read.isGone(attempt) ? 'lost' : 'unchecked' };
  };
  return new Map(ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK').map((one) => [one.key, fateOf(one)]));
}

/** The violations that remain if replication was as slow as the machine, and all late messages arrive. */
function certainViolations(
  { group, master }: StoredEvidence,
  { required, isPresent, isGone }: Read,
): readonly Violation[] {
  const { violations } = checkHistory({
    ...withOptional(required, (row) => !isPresent(row) && !isGone(row)),
    ...grantedUnderLoad(group),
    replicas: required.givesOutSafely ? required.replicas : [],
  });
  return master.standing === 'confirmed' ? violations : violations.filter(({ check }) => inAnyRead.has(check));
}

function undelivered({ ledger, deliveredUntilMs = 0 }: StoredEvidence): Violation[] {
  const delivered = new Set(ledger.deliveries.map(({ key }) => key));
  const rows = ledger.attempts.filter(
    ({ key, outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs < deliveredUntilMs && !delivered.has(key),
  );
  return violationsOf('no-skip', rows, 'readable messages were not delivered');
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

export function physicalOffsetOf(row: Row): number {
  return 'physicalOffset' in row
    ? row.physicalOffset
    : (parseOffsetMsgId(row.offsetMsgId ?? '')?.physicalOffset ?? Infinity);
}
