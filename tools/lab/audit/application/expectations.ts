import { isDeepStrictEqual } from 'node:util';
import { until } from '../../../base/waiting/until.ts';

/** The application runs only on a group that has just delivered a message, so nothing that it waits for takes long. */
const deadlineMs = 6_000;

/** A server has told the application something that is not true. No delay can cause that. */
export class WrongResponse extends Error {
  /** The name by which known issues refer to the expectation. */
  readonly id: string;

  constructor(id: string, message: string) {
    super(message);
    this.id = id;
  }
}

/** @param what a noun phrase: `the offset of queue 2` */
export function expectEqual<Value>(id: string, what: string, seen: Value, expected: Value): void {
  if (isDeepStrictEqual(seen, expected)) return;
  throw new WrongResponse(id, `${what}: ${JSON.stringify(seen)}, not ${JSON.stringify(expected)}`);
}

/** Throws like `until` if the value does not become the expected one. */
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
