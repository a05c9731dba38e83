/** A broken internal invariant. Always a bug, never the result of bad input. */
export class AssertionFailure extends Error {
  override name = 'AssertionFailure';
}

/**
 * Throws `AssertionFailure` unless `condition` holds. Use it only to detect bugs. For bad input, refuse the request or
 * throw a `SwitchlabError`.
 */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}
