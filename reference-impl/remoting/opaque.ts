let counter = 0;

/**
 * Returns the next correlation id. As in Java's `RemotingCommand`, all connections share one i32 counter that starts at
 * 0.
 */
export function nextOpaque(): number {
  const opaque = counter;
  counter = (counter + 1) | 0;
  return opaque;
}
