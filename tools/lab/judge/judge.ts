// The entry point of the judge, which turns recorded observations (readings) into violations. A running scenario and
// its report pass it the same readings in the same order.
import { tallyMessageFates, type MessageFate, type Judgement, type MessageAccount } from './account.ts';
import type { ServedMessage, Violation } from './history/ledger.ts';
import type { ProgramEvidence } from './program/evidence.ts';
import { judgeProgram } from './program/program-verdict.ts';
import { judgeRecovery, type RecoveryReading } from './recovery.ts';
import { judgeReplicas, type ReplicasReading } from './replicas.ts';
import type { BaseReading } from './history/reading.ts';
import { type CheckName, isLoss } from './checks.ts';
import { type MessagesReading, isAnomalyTolerated } from './history/messages-reading.ts';
import { judgeMessages } from './messages/messages.ts';
import { type ProbeReading, judgeProbe } from './probes.ts';
import { judgeTimeline } from './timeline.ts';
import type { TimelineReading } from './history/timeline-reading.ts';
import { type CheckReading, judgeCheck } from './observed-check.ts';
import type { CheckRule } from './check-rule.ts';
import { judgeLatestGeneration, type TopicDeletion } from './generations.ts';
import { withServer } from './origins.ts';

export type HistoryReading =
  | MessagesReading
  | ReplicasReading
  | RecoveryReading
  | TimelineReading
  | ProbeReading
  | CheckReading
  | RequiredChecks
  | TopicDeletion
  | ProgramEvidence;

/**
 * A list of the checks that a runner is about to make. It is recorded before their readings, so that a check that never
 * ran is noticed.
 */
interface RequiredChecks extends BaseReading {
  readonly type: 'required';
  readonly checks: readonly CheckName[];
  /** True if the runner gave up waiting for the data of these checks. Data from another time cannot replace it. */
  readonly isAbandoned?: true;
}

export interface History {
  /**
   * The keys of the acknowledged messages, as the senders recorded them. They reveal any message that no reading
   * mentions.
   */
  readonly acknowledged: ReadonlySet<string>;
  readonly readings: readonly HistoryReading[];
}

export class Judge {
  readonly #reported = new Set<string>();
  /**
   * The reported keys whose messages were missing. If such a message is found later, it must be reported again when it
   * disappears again.
   */
  readonly #missing = new Set<string>();
  readonly #foundMs = new Map<string, number>();
  readonly #places = new Map<string, ServedMessage>();
  readonly #required = new Set<CheckName>();
  readonly #abandoned = new Set<CheckName>();
  readonly #checked = new Set<CheckName>();
  readonly #rules = new Map<string, CheckRule>();
  readonly #deletions: TopicDeletion[] = [];
  #hasLoss = false;

  /** Makes the judge able to decide the readings of these checks. */
  learn(...rules: readonly CheckRule[]): void {
    for (const rule of rules) this.#rules.set(rule.id, rule);
  }

  /** The checks that have had data to examine, sorted. */
  get checked(): CheckName[] {
    return [...this.#checked].sort();
  }

  /** The required checks that have had no data to examine, or were abandoned. */
  get unproved(): CheckName[] {
    return [...this.#required.difference(this.#checked).union(this.#abandoned)];
  }

  /** The keys that the readings so far have reported, or accepted as lost. */
  get reported(): ReadonlySet<string> {
    return this.#reported;
  }

  /** Judges a reading as if it were the next, without remembering it. */
  preview(reading: HistoryReading): Judgement {
    const judgement = this.#judge(reading);
    const { brokers } = reading;
    if (brokers === undefined) return judgement;
    return { ...judgement, violations: judgement.violations.map((violation) => withServer(violation, brokers)) };
  }

  #judge(reading: HistoryReading): Judgement {
    const reported = reading.skipsReported ? this.#reported : new Set<string>();
    const earlier = { reported, hasLoss: this.#hasLoss, foundMs: this.#foundMs, places: this.#places };
    if (reading.type === 'messages')
      return judgeLatestGeneration(reading, this.#deletions, (latest) => judgeMessages(latest, earlier));
    if (reading.type === 'required' || reading.type === 'topic-deleted')
      return { fates: new Map(), violations: [], checked: [] };
    if (reading.type === 'timeline') return judgeTimeline(reading);
    if (reading.type === 'probe') return judgeProbe(reading);
    if (reading.type === 'check') return judgeCheck(reading, this.#rules);
    if (reading.type === 'recovery') return judgeRecovery(reading);
    return reading.type === 'replicas' ? judgeReplicas(reading) : judgeProgram(reading);
  }

  next(reading: HistoryReading): Judgement {
    const judgement = this.preview(reading);
    this.#hasLoss ||= judgement.violations.some(isLoss);
    if (reading.type === 'topic-deleted') this.#deletions.push(reading);
    if (reading.type === 'required')
      for (const check of reading.checks) (reading.isAbandoned ? this.#abandoned : this.#required).add(check);
    for (const check of [...judgement.checked, ...judgement.violations.map((violation) => violation.check)])
      this.#checked.add(check);
    const confirmedMs = confirmedMsOf(reading);
    for (const [key, fate] of confirmedMs === undefined ? [] : judgement.fates) {
      if (fate.class !== 'found') continue;
      this.#foundMs.set(key, confirmedMs!);
      if (this.#missing.delete(key)) this.#reported.delete(key);
    }
    for (const key of judgement.settles ?? []) {
      this.#reported.add(key);
      if (judgement.fates.get(key)?.class !== 'found') this.#missing.add(key);
    }
    const continues = reading.type === 'messages' && reading.untilMs !== undefined;
    for (const row of continues ? (reading.stored ?? []) : [])
      if (!this.#places.has(row.key) && judgement.fates.get(row.key)?.class === 'found') this.#places.set(row.key, row);
    return judgement;
  }
}

/**
 * Returns the time of a reading if it came from a confirmed master. Otherwise returns undefined, because any other
 * broker's log may still be truncated.
 */
function confirmedMsOf(reading: HistoryReading): number | undefined {
  if (reading.type !== 'messages' || reading.standing !== 'confirmed' || isAnomalyTolerated(reading, 'unserved'))
    return undefined;
  return reading.readMs ?? reading.atMs;
}

export interface HistoryVerdict {
  /** The class of each message at the end. */
  readonly fates: ReadonlyMap<string, MessageFate>;
  readonly account: MessageAccount;
  /** The keys of the acknowledged messages that are stored more than once. */
  readonly duplicates: ReadonlySet<string>;
  /** Each violation, with the time and type of its reading. */
  readonly findings: readonly {
    readonly atMs: number;
    readonly type: HistoryReading['type'];
    readonly violation: Violation;
  }[];
  readonly lacksAnswer: boolean;
  /** The checks that had data to examine, sorted. */
  readonly checked: readonly CheckName[];
  /**
   * The required checks that had no data to examine. Empty if the cluster acknowledged no message, because no check is
   * required then.
   */
  readonly unproved: readonly CheckName[];
}

/** @param rules those of the checks whose readings the history has */
export function judgeHistory({ acknowledged, readings }: History, rules: readonly CheckRule[] = []): HistoryVerdict {
  const judge = new Judge();
  judge.learn(...rules);
  const fates = new Map<string, MessageFate>(Array.from(acknowledged, (key) => [key, { class: 'unchecked' }]));
  const duplicates = new Set<string>();
  let lacksAnswer = false;
  const findings = readings.flatMap((reading) => {
    const judgement = judge.next(reading);
    for (const [key, fate] of judgement.fates) if (replaces(fate, fates.get(key))) fates.set(key, fate);
    lacksAnswer ||= judgement.lacksAnswer === true;
    for (const key of judgement.duplicates ?? []) if (acknowledged.has(key)) duplicates.add(key);
    return judgement.violations.map((violation) => ({ atMs: reading.atMs, type: reading.type, violation }));
  });
  const account = tallyMessageFates(acknowledged.size, fates, duplicates.size);
  return {
    fates,
    account,
    duplicates,
    findings,
    lacksAnswer,
    checked: judge.checked,
    unproved: acknowledged.size > 0 ? judge.unproved : [],
  };
}

/**
 * Whether a message's later fate replaces its earlier fate. The latest reading decides, except that `lost` is final,
 * and `unchecked` does not replace `allowed` or `deleted`.
 */
function replaces(later: MessageFate, earlier: MessageFate | undefined): boolean {
  if (earlier?.class === 'lost') return false;
  return later.class !== 'unchecked' || (earlier?.class !== 'allowed' && earlier?.class !== 'deleted');
}
