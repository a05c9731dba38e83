import { isDeepStrictEqual } from 'node:util';
import { until } from '../../../base/waiting/until.ts';

/**
 * The deadline for the application's waits. It is short because the application runs only on a group that has just
 * delivered a message.
 */
const deadlineMs = 6_000;

/** Thrown when a server gives the application an incorrect response. No delay can cause that. */
export class WrongResponse extends Error {
  /** The name by which known issues refer to the expectation. */
  readonly id: string;

  constructor(id: string, message: string) {
    super(message);
    this.id = id;
  }
}

/**
 * Throws `WrongResponse` unless `seen` equals `expected`.
 * @param what a noun phrase for the value, such as `the offset of queue 2`
 */
export function expectEqual<Value>(id: string, what: string, seen: Value, expected: Value): void {
  if (isDeepStrictEqual(seen, expected)) return;
  throw new WrongResponse(id, `${what}: ${JSON.stringify(seen)}, not ${JSON.stringify(expected)}`);
}

/** Polls until the value equals `expected`. At the deadline, it throws the same errors as `until`. */
export async function awaitEqual<Value>(
  id: string,
  what: string,
  poll: () => Value | Promise<Value>,
  expected: Value,
  extraMs = 0,
): Promise<void> {
  await until(
    `${what} is ${JSON.stringify(expected)}`,
    poll,
    (seen) => isDeepStrictEqual(seen, expected),
    { deadlineMs: deadlineMs + extraMs, id },
    (seen) => `it was ${JSON.stringify(seen)}`,
  );
}
