import type { MessageFollowUp } from '../history/ledger.ts';

/** Whether the settings allow a failover to undo a response that the broker at `address` gave at `atMs`. */
export type RevocableResponsePredicate = (address: string, atMs: number) => boolean;

/**
 * Returns a copy of the follow-ups (recalls, commits, POP acks and so on) in which every response that a failover may
 * have undone is treated as never received.
 */
export function withoutRevocableResponses(
  followUps: readonly MessageFollowUp[],
  isRevocable: RevocableResponsePredicate,
): MessageFollowUp[] {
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
