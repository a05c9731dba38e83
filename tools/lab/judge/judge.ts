// The entry to the judge. A running scenario and its report pass the same readings to it, in the same order.
import { accountOf, type Fate, type Judgement, type MessageAccount } from './account.ts';
import type { Violation } from './history/ledger.ts';
import { type PendingEvidence, judgePending } from './pending.ts';
import { judgePresence, type PresenceEvidence } from './presence.ts';
import type { ProgramEvidence } from './program/evidence.ts';
import { judgeProgram } from './program/program-verdict.ts';
import { judgeRecovery, type RecoveryReading } from './recovery.ts';
import { judgeReplicas, type ReplicasReading } from './replicas.ts';
import { type StoredEvidence, judgeStored } from './stored.ts';
import { type WorkloadReading, judgeWorkload } from './workload.ts';

export type Reading =
  | StoredEvidence
  | PresenceEvidence
  | PendingEvidence
  | WorkloadReading
  | ReplicasReading
  | RecoveryReading
  | ProgramEvidence;

export interface History {
  /** The keys of the acknowledged messages, as the senders recorded them, so that one that no reading mentions is noticed. */
  readonly acknowledged: ReadonlySet<string>;
  readonly readings: readonly Reading[];
}

export class Judge {
  readonly #reported = new Set<string>();
  /** Those of them that were missing. One that turns up must be reported if it disappears again. */
  readonly #missing = new Set<string>();
  readonly #foundMs = new Map<string, number>();
  readonly #places = new Map<string, number>();

  /** The keys that the readings so far have reported, or accepted as lost. */
  get reported(): ReadonlySet<string> {
    return this.#reported;
  }

  /** Judges a reading as if it were the next, without remembering it. */
  preview(reading: Reading): Judgement {
    const reported = reading.skipsReported ? this.#reported : new Set<string>();
    const earlier = { reported, foundMs: this.#foundMs, places: this.#places };
    if (reading.type === 'stored') return judgeStored(reading, earlier);
    if (reading.type === 'presence') return judgePresence(reading, earlier);
    if (reading.type === 'recovery') return judgeRecovery(reading);
    if (reading.type === 'pending') return judgePending(reading);
    if (reading.type === 'workload') return judgeWorkload(reading, earlier);
    return reading.type === 'replicas' ? judgeReplicas(reading) : judgeProgram(reading);
  }

  next(reading: Reading): Judgement {
    const judgement = this.preview(reading);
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
    for (const { key, physicalOffset } of reading.type === 'workload' ? reading.served : [])
      if (!this.#places.has(key) && judgement.fates.get(key)?.class === 'found') this.#places.set(key, physicalOffset);
    return judgement;
  }
}

/** When a confirmed master was read. Any other log may yet be truncated. */
function confirmedMsOf(reading: Reading): number | undefined {
  if (reading.type === 'workload') return reading.readMs;
  return reading.type === 'stored' && reading.master.standing === 'confirmed' && !reading.acceptsUnserved
    ? reading.atMs
    : undefined;
}

export interface HistoryVerdict {
  /** The class of each message at the end. */
  readonly fates: ReadonlyMap<string, Fate>;
  readonly account: MessageAccount;
  /** Each violation, with the time of its reading. */
  readonly findings: readonly { readonly atMs: number; readonly violation: Violation }[];
  readonly lacksAnswer: boolean;
}

export function judgeHistory({ acknowledged, readings }: History): HistoryVerdict {
  const judge = new Judge();
  const fates = new Map<string, Fate>(Array.from(acknowledged, (key) => [key, { class: 'unchecked' }]));
  let lacksAnswer = false;
  const findings = readings.flatMap((reading) => {
    const judgement = judge.next(reading);
    for (const [key, fate] of judgement.fates) if (replaces(fate, fates.get(key))) fates.set(key, fate);
    lacksAnswer ||= judgement.lacksAnswer === true;
    return judgement.violations.map((violation) => ({ atMs: reading.atMs, violation }));
  });
  return { fates, account: accountOf(acknowledged.size, fates), findings, lacksAnswer };
}

/** The latest reading decides, except that a loss stands, and so does the reason why a message is gone. */
function replaces(later: Fate, earlier: Fate | undefined): boolean {
  if (earlier?.class === 'lost') return false;
  return later.class !== 'unchecked' || (earlier?.class !== 'allowed' && earlier?.class !== 'deleted');
}
