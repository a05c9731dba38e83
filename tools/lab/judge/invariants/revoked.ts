import type { FollowUp } from '../history/ledger.ts';

/** Whether the settings allow a failover to undo what this broker answered at that time. */
export type IsRevocable = (address: string, atMs: number) => boolean;

/** Returns the follow-ups with every response that a failover may have undone treated as never received. */
export function withoutRevocable(followUps: readonly FollowUp[], isRevocable: IsRevocable): FollowUp[] {
  return followUps.map((followUp) => {
    const { address = null, atMs, outcome, untilMs } = followUp;
    if (address === null || !isRevocable(address, atMs)) return followUp;
    return {
      ...followUp,
      ...(outcome === 'SEND_OK' && { outcome: 'unknown' }),
      ...(untilMs !== undefined && { untilMs: 0 }),
    };
  });
}
