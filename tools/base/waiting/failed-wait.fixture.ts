import assert from 'node:assert/strict';
import { type Deadline, type DescribePolledValue, assertHoldsThroughout, until } from './until.ts';
import { failureDetails } from '../errors.ts';
import type { FailureDetails } from '../failure.ts';

export const shortDeadline: Deadline = { deadlineMs: 20, pollMs: 5, machine: { stretch: () => 1, since: () => null } };

export async function failureOf(failing: Promise<unknown>): Promise<FailureDetails> {
  return await failing.then(() => assert.fail('It did not fail.'), failureDetails);
}

export async function timeoutFailure<T>(
  what: string,
  seen: T,
  describe?: DescribePolledValue<T>,
  expected?: string,
): Promise<FailureDetails> {
  return await failureOf(
    until(
      what,
      () => seen,
      () => false,
      { ...shortDeadline, expected },
      describe,
    ),
  );
}

export async function lapseFailure<T>(
  what: string,
  seen: T,
  describe?: DescribePolledValue<T>,
): Promise<FailureDetails> {
  return await failureOf(
    assertHoldsThroughout(
      what,
      () => seen,
      () => false,
      { ...shortDeadline, deadlineMs: 60_000 },
      describe,
    ),
  );
}
