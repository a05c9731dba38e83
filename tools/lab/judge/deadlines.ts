// When a message that has not arrived counts as lost.

/** A message is lost, whatever the load, if one that was due later arrived this long ago. */
export const overtakenMs = 10_000;

/** How long a healthy group may take to deliver a retry, a POP redelivery or a checked transaction once it is due. */
export const redeliveryMs = 20_000;
/**
 * How long a user's program may take to continue in a healthy cluster. A stock client refreshes its routes every 30 s,
 * and a pull from a silent broker takes another 30 s to time out.
 */
export const clientRecoveryMs = 70_000;

/**
 * How long a consumer whose pace is unknown may take to commit a message. The Java client's `consumeTimeout` is the
 * same.
 */
export const listenerMs = 15 * 60_000;

/**
 * Whether a deadline had passed at `readMs`. It runs from `dueMs`, but not before `endMs`, since when the group has
 * been healthy.
 */
export function isOverdue(
  dueMs: number,
  { endMs, readMs }: { readonly endMs: number; readonly readMs: number },
  allowedMs: number,
): boolean {
  return readMs > Math.max(dueMs, endMs) + allowedMs;
}
