import type { OutcomeKind } from '../history/ledger.ts';

/** The fields that timer, transaction and POP events have in common. */
export interface AnsweredStep {
  readonly atMs: number;
  /** The broker that responded. */
  readonly address?: string | null;
  /** For a send: where the broker stored it. Absent in old histories. */
  readonly offsetMsgId?: string | null;
  readonly outcome?: OutcomeKind;
  readonly untilMs?: number;
}

/** Whether the settings allow a failover to undo what this broker answered at that time. */
export type IsRevocable = (address: string, atMs: number) => boolean;

/** Returns the steps with every response that a failover may have undone treated as never received. */
export function withoutRevocable<Step extends AnsweredStep>(steps: readonly Step[], isRevocable: IsRevocable): Step[] {
  return steps.map((step) => {
    const { address = null, atMs, outcome, untilMs } = step;
    if (address === null || !isRevocable(address, atMs)) return step;
    return {
      ...step,
      ...(outcome === 'SEND_OK' && { outcome: 'unknown' }),
      ...(untilMs !== undefined && { untilMs: 0 }),
    };
  });
}
