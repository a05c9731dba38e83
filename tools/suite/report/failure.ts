import type { SendAttempt, Violation } from '../../lab/judge/history/ledger.ts';
import type { ScenarioEvidence } from './evidence.ts';
import type { ScenarioResult, StepResult } from './types.ts';

export interface FailurePoint {
  readonly step: StepResult | null;
  readonly violation: Violation | null;
  /**
   * The Unix time in ms at which the violation's first message was sent or seen. If there is none, the time at which
   * the step failed.
   */
  readonly momentMs: number;
  /** The sends around `momentMs`, in order. */
  readonly rows: readonly SendAttempt[];
  /** The keys of the offending messages. */
  readonly offending: ReadonlySet<string>;
}

const rowsEachSide = 6;

/**
 * Locates a scenario's failure: the failed step, the violation, its time, and the sends around that time. Returns null
 * for a scenario that passed.
 */
export function failurePointOf(scenario: ScenarioResult, evidence: ScenarioEvidence | null): FailurePoint | null {
  if (scenario.verdict === 'pass') return null;
  const step = scenario.steps.find(({ status }) => status !== 'PASSED' && status !== 'SKIPPED') ?? null;
  const violation = evidence?.violations[0] ?? null;
  const gaveUpMs = step?.endedMs ?? scenario.startedMs + scenario.durationMs;
  const offending = new Set(violation?.rows.flatMap(keysOf));
  const attempts = [...(evidence?.attempts ?? [])].sort((a, b) => a.sentMs - b.sentMs);
  const first = attempts.findIndex(({ key }) => offending.has(key));
  const momentMs = attempts[first]?.sentMs ?? seenMs(violation) ?? gaveUpMs;
  const next = first >= 0 ? first : attempts.findIndex(({ sentMs }) => sentMs > momentMs);
  const middle = next === -1 ? attempts.length : next;
  const rows = attempts.slice(Math.max(0, middle - rowsEachSide), middle + rowsEachSide + 1);
  return { step, violation, momentMs, rows, offending };
}

/**
 * Returns the message keys in one row of a violation. A row has either `key`, or `firstKey` and `laterKey` for two
 * messages at one offset.
 */
function keysOf(row: object): string[] {
  const { key, firstKey, laterKey } = row as { key?: unknown; firstKey?: unknown; laterKey?: unknown };
  return [key, firstKey, laterKey].filter((value) => typeof value === 'string');
}

function seenMs(violation: Violation | null): number | null {
  const times = violation?.rows.map((row) => (row as { seenMs?: unknown }).seenMs) ?? [];
  return times.find((time) => typeof time === 'number') ?? null;
}
