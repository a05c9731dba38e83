// The deadlines after which a message that has not arrived counts as lost.

/**
 * A missing message counts as lost, whatever the machine's load, if a message that was due after it arrived at least
 * this long ago.
 */
export const lostAfterOvertakenMs = 10_000;

/** How long a healthy group may take to deliver a retry, a POP redelivery or a checked transaction once it is due. */
export const redeliveryDeadlineMs = 20_000;
/**
 * How long a user's program may take to resume work once the cluster is healthy. A stock client refreshes its routes
 * every 30 s, and a pull from a silent broker takes another 30 s to time out.
 */
export const clientRecoveryMs = 70_000;

/**
 * How long a consumer of unknown speed may take to commit a message. This equals the Java client's `consumeTimeout`.
 */
export const consumerCommitDeadlineMs = 15 * 60_000;

/**
 * Whether more than `allowedMs` had passed at `readMs`. The time is counted from the later of `dueMs` and `endMs`, the
 * time since which the group has been healthy.
 */
export function isOverdue(
  dueMs: number,
  { endMs, readMs }: { readonly endMs: number; readonly readMs: number },
  allowedMs: number,
): boolean {
  return readMs > Math.max(dueMs, endMs) + allowedMs;
}
