import type { ReplicasInfo, Snapshot } from '../snapshot.ts';

export interface ConditionScope {
  readonly servers?: readonly string[];
  readonly groups?: readonly string[];
  /** The snapshot that `caught up` and `written` compare with. Default: the current one. */
  readonly earlier?: Snapshot;
  /**
   * The controllers' earlier record of the group, with which conditions such as `master changed` compare. Without it,
   * their answer is unknown.
   */
  readonly earlierRecord?: ReplicasInfo;
  /** The id that `same broker id` expects. */
  readonly brokerId?: number;
  /** How long the commit log must be unchanged for `not written`. Default: 0. */
  readonly quietMs?: number;
}

export interface ConditionAnswer {
  readonly value: 'yes' | 'no' | 'unknown';
  /** Human-readable reasons why the value is not `yes`. */
  readonly reasons: readonly string[];
  /** True if only an operator's action can change the answer, for example because it depends on a stopped server. */
  readonly isFinal: boolean;
}

export const yes: ConditionAnswer = { value: 'yes', reasons: [], isFinal: false };
export const no = (...reasons: string[]): ConditionAnswer => ({ value: 'no', reasons, isFinal: false });
export const unknown = (...reasons: string[]): ConditionAnswer => ({ value: 'unknown', reasons, isFinal: false });
export const markAsFinal = (answer: ConditionAnswer): ConditionAnswer => ({ ...answer, isFinal: true });

/** The conjunction: `no` outweighs `unknown`, which outweighs `yes`. */
export function allOf(answers: readonly ConditionAnswer[]): ConditionAnswer {
  for (const value of ['no', 'unknown'] as const) {
    const agreeing = answers.filter((answer) => answer.value === value);
    if (agreeing.length === 0) continue;
    const isFinal =
      value === 'no' ? agreeing.some((answer) => answer.isFinal) : agreeing.every((answer) => answer.isFinal);
    return { value, reasons: [...new Set(agreeing.flatMap(({ reasons }) => reasons))], isFinal };
  }
  return yes;
}
