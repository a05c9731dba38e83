// The entry to the judge. A running scenario and its report pass the same readings to it, in the same order.
import { accountOf, type Fate, type Judgement, type MessageAccount } from './account.ts';
import type { Served, Violation } from './history/ledger.ts';
import type { ProgramEvidence } from './program/evidence.ts';
import { judgeProgram } from './program/program-verdict.ts';
import { judgeRecovery, type RecoveryReading } from './recovery.ts';
import { judgeReplicas, type ReplicasReading } from './replicas.ts';
import type { BaseReading } from './history/reading.ts';
import { type Check, isLoss } from './checks.ts';
import { type MessagesReading, tolerates } from './history/messages-reading.ts';
import { judgeMessages } from './messages/messages.ts';
import { type ProbeReading, judgeProbe } from './probes.ts';
import { type TablesReading, judgeTables } from './tables.ts';
import { judgeTimeline } from './timeline.ts';
import type { TimelineReading } from './history/timeline-reading.ts';

export type Reading =
  | MessagesReading
  | ReplicasReading
  | RecoveryReading
  | TimelineReading
  | TablesReading
  | ProbeReading
  | RequiredChecks
  | ProgramEvidence;

/**
 * A runner's announcement of checks, made before it takes their readings, so that a check that never ran is noticed.
 */
interface RequiredChecks extends BaseReading {
  readonly type: 'required';
  readonly checks: readonly Check[];
  /** The runner gave up waiting for their evidence, and that of another time cannot replace it. */
  readonly isAbandoned?: true;
}

export interface History {
  /**
   * The keys of the acknowledged messages, as the senders recorded them, so that one that no reading mentions is
   * noticed.
   */
  readonly acknowledged: ReadonlySet<string>;
  readonly readings: readonly Reading[];
}

export class Judge {
  readonly #reported = new Set<string>();
  /** Those of them that were missing. One that turns up must be reported if it disappears again. */
  readonly #missing = new Set<string>();
  readonly #foundMs = new Map<string, number>();
  readonly #places = new Map<string, Served>();
  readonly #required = new Set<Check>();
  readonly #abandoned = new Set<Check>();
  readonly #checked = new Set<Check>();
  #hasLoss = false;

  /** The checks that have had evidence, sorted. */
  get checked(): Check[] {
    return [...this.#checked].sort();
  }

  /** The required checks that have had none. */
  get unproved(): Check[] {
    return [...this.#required.difference(this.#checked).union(this.#abandoned)];
  }

  /** The keys that the readings so far have reported, or accepted as lost. */
  get reported(): ReadonlySet<string> {
    return this.#reported;
  }

  /** Judges a reading as if it were the next, without remembering it. */
  preview(reading: Reading): Judgement {
    const reported = reading.skipsReported ? this.#reported : new Set<string>();
    const earlier = { reported, hasLoss: this.#hasLoss, foundMs: this.#foundMs, places: this.#places };
    if (reading.type === 'messages') return judgeMessages(reading, earlier);
    if (reading.type === 'required') return { fates: new Map(), violations: [], checked: [] };
    if (reading.type === 'timeline') return judgeTimeline(reading);
    if (reading.type === 'tables') return judgeTables(reading);
    if (reading.type === 'probe') return judgeProbe(reading);
    if (reading.type === 'recovery') return judgeRecovery(reading);
    return reading.type === 'replicas' ? judgeReplicas(reading) : judgeProgram(reading);
  }

  next(reading: Reading): Judgement {
    const judgement = this.preview(reading);
    this.#hasLoss ||= judgement.violations.some(isLoss);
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

/** When a confirmed master was read. Any other log may yet be truncated. */
function confirmedMsOf(reading: Reading): number | undefined {
  if (reading.type !== 'messages' || reading.standing !== 'confirmed' || tolerates(reading, 'unserved'))
    return undefined;
  return reading.readMs ?? reading.atMs;
}

export interface HistoryVerdict {
  /** The class of each message at the end. */
  readonly fates: ReadonlyMap<string, Fate>;
  readonly account: MessageAccount;
  /** The keys of the acknowledged messages that are stored more than once. */
  readonly duplicates: ReadonlySet<string>;
  /** Each violation, with the time and type of its reading. */
  readonly findings: readonly {
    readonly atMs: number;
    readonly type: Reading['type'];
    readonly violation: Violation;
  }[];
  readonly lacksAnswer: boolean;
  /** The checks that had evidence, sorted. */
  readonly checked: readonly Check[];
  /** The required checks that had none. A cluster that acknowledged no message requires nothing. */
  readonly unproved: readonly Check[];
}

export function judgeHistory({ acknowledged, readings }: History): HistoryVerdict {
  const judge = new Judge();
  const fates = new Map<string, Fate>(Array.from(acknowledged, (key) => [key, { class: 'unchecked' }]));
  const duplicates = new Set<string>();
  let lacksAnswer = false;
  const findings = readings.flatMap((reading) => {
    const judgement = judge.next(reading);
    for (const [key, fate] of judgement.fates) if (replaces(fate, fates.get(key))) fates.set(key, fate);
    lacksAnswer ||= judgement.lacksAnswer === true;
    for (const key of judgement.duplicates ?? []) if (acknowledged.has(key)) duplicates.add(key);
    return judgement.violations.map((violation) => ({ atMs: reading.atMs, type: reading.type, violation }));
  });
  const account = accountOf(acknowledged.size, fates, duplicates.size);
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

/** The latest reading decides, except that a loss stands, and so does the reason why a message is gone. */
function replaces(later: Fate, earlier: Fate | undefined): boolean {
  if (earlier?.class === 'lost') return false;
  return later.class !== 'unchecked' || (earlier?.class !== 'allowed' && earlier?.class !== 'deleted');
}
