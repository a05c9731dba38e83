/** A broken internal invariant. Always a bug, never the result of bad input. */
export class AssertionFailure extends Error {
  override name = 'AssertionFailure';
}

/**
 * Throws `AssertionFailure` unless `condition` holds. For bugs only: refuse or throw a `SwitchlabError` for bad input.
 */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}
