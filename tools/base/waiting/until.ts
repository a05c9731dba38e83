import { setTimeout as delay } from 'node:timers/promises';
import { secondsText } from '../text/units.ts';
import { errorText, SwitchlabError } from '../../../reference-impl/base/errors.ts';
import {
  ConditionFailure,
  Inconclusive,
  isLabBug,
  NotYet,
  ProcessExit,
  ScenarioError,
  SetupError,
  Unsupported,
} from '../errors.ts';
import type { FailedWaitDetails, SingleFailure } from '../failure.ts';
import { LoadAwareDeadline, type MachineLoad } from './load-aware-deadline.ts';
import { DeadlineExceeded, within } from './within.ts';

export interface Deadline {
  /** The deadline on an idle machine. `LoadAwareDeadline` extends it under load. */
  readonly deadlineMs: number;
  /** A longer deadline that applies if no poll has returned by `deadlineMs`. Default: `deadlineMs`. */
  readonly unseenDeadlineMs?: number;
  /** The pause between polls. By default it starts at 50 ms and grows to 150 ms as the wait goes on. */
  readonly pollMs?: number;
  /** If true, the pause between polls grows to a quarter of the time waited so far. Use it for expensive polls. */
  readonly backsOff?: boolean;
  /** The source of load measurements. Default: the measured load of this machine. */
  readonly machine?: MachineLoad;
  /** The condition as a clause for reports, if `what` is not a clause or contains addresses. */
  readonly expected?: string;
  /** Stable name by which known issues refer to this wait. */
  readonly id?: string;
}

/**
 * Turns a value that was not accepted into the clause after "Expected that …, but":
 * `the SyncStateSet was {broker-a-0}`.
 */
export type DescribePolledValue<T> = (seen: T) => string | Description;

/**
 * A clause that describes the polled value, with the fields by which known issues and campaigns distinguish failures of
 * the same wait.
 */
type Description = Pick<SingleFailure, 'seen' | 'fields' | 'undelivered'>;

const nonRetryableErrors = [ConditionFailure, Inconclusive, ProcessExit, ScenarioError, SetupError, Unsupported];

function isFinal(thrown: unknown): boolean {
  return isLabBug(thrown) || nonRetryableErrors.some((kind) => thrown instanceof kind);
}

/**
 * Applies `accept` to a polled value. The predicate only inspects the value, so an exception is a bug in the lab and
 * becomes `Inconclusive`, unless it is a verdict or `NotYet`.
 */
function evaluate<T>(what: string, accept: (seen: T) => boolean, seen: T): boolean {
  try {
    return accept(seen);
  } catch (thrown) {
    if (isFinal(thrown) || thrown instanceof NotYet) throw thrown;
    throw new Inconclusive(`${what}: the lab could not evaluate this condition: ${errorText(thrown)}`, {
      cause: thrown,
    });
  }
}

/** The minimum time allowed for a poll, even if the thread was stalled past the deadline. */
const pollMinMs = 200;

/**
 * Polls until `accept` is true for the polled value, and returns that value. A poll that throws is retried, except for
 * errors that no further poll can fix. At the deadline it throws `ConditionFailure`, or `Inconclusive` if the machine
 * was too busy.
 * @param what the condition in words, such as `broker-a is online`. The failure message begins with it, and campaigns
 * group failures by it.
 * @param describe describes a rejected value whose raw form is hard to read
 */
export async function until<T>(
  what: string,
  poll: () => T | Promise<T>,
  accept: (seen: T) => boolean,
  { deadlineMs, unseenDeadlineMs = deadlineMs, pollMs: fixedPollMs, backsOff, machine, expected, id }: Deadline,
  describe?: DescribePolledValue<NoInfer<T>>,
): Promise<T> {
  const deadline = new LoadAwareDeadline(deadlineMs, machine);
  let allowedMs = deadlineMs;
  let last: string | null = null;
  let rejected: { readonly seen: T } | null = null;
  let lastError: unknown;
  let isCutOff = false;
  for (;;) {
    try {
      const seen = await within(startPoll(poll), Math.max(pollMinMs, deadline.leftMs()));
      if (evaluate(what, accept, seen)) return seen;
      last = rawText(seen);
      rejected = { seen };
      isCutOff = false;
    } catch (thrown) {
      if (isFinal(thrown)) throw thrown;
      isCutOff = thrown instanceof DeadlineExceeded;
      if (!isCutOff) {
        last = errorText(thrown);
        lastError = thrown;
        rejected = null;
      }
    }
    const pollMs = fixedPollMs ?? Math.min(150, 50 + deadline.waitedMs / 10);
    if (deadline.leftMs() <= pollMs && last === null && allowedMs < unseenDeadlineMs) {
      allowedMs = unseenDeadlineMs;
      deadline.extendTo(allowedMs);
    }
    if (deadline.leftMs() <= pollMs) {
      const seen = isCutOff ? (last === null ? unfinishedPollText : `${last} (${unfinishedPollText})`) : last;
      const text = `${what}: not within ${allowedMs / 1000} s${deadline.stretchText}. Last seen: ${seen}`;
      const ofLastPoll = rejected === null ? describedError(lastError) : described(rejected.seen, describe);
      const description = last === null ? { seen: 'no poll returned in time' } : ofLastPoll;
      const lastPoll = { last: String(seen), lastIsJson: rejected !== null && typeof rejected.seen !== 'string' };
      const wait: FailedWaitDetails = {
        condition: what,
        deadlineMs: allowedMs,
        waitedMs: deadline.waitedMs,
        ...lastPoll,
      };
      throw deadline.failure(text, { kind: 'timeout', id, expected, ...description, wait });
    }
    await delay(backsOff ? Math.max(pollMs, Math.min(deadline.waitedMs / 4, deadline.leftMs() - pollMs)) : pollMs);
  }
}

const unfinishedPollText = 'the last poll did not finish';

export interface ObservationPeriod extends Deadline {
  /**
   * True if the condition can become false merely because CPU-starved servers miss heartbeats and are declared dead.
   */
  readonly needsHeartbeats?: boolean;
}

/**
 * Checks that a condition stays true. It polls for `deadlineMs`, which load does not extend, and throws
 * `ConditionFailure` as soon as `accept` is false. With `needsHeartbeats` under severe load, it throws `Inconclusive`
 * instead.
 *
 * A poll that throws is ignored, but at least one poll in the last quarter of the period must succeed, because early
 * polls prove nothing. Otherwise it throws `Inconclusive`.
 */
export async function assertHoldsThroughout<T>(
  what: string,
  poll: () => T | Promise<T>,
  accept: (seen: T) => boolean,
  { deadlineMs, pollMs = 100, machine, needsHeartbeats = false, expected, id }: ObservationPeriod,
  describe?: DescribePolledValue<NoInfer<T>>,
): Promise<void> {
  const window = new LoadAwareDeadline(deadlineMs, machine);
  const endMs = performance.now() + deadlineMs;
  let polledMs = Number.NEGATIVE_INFINITY;
  let last = 'nothing';
  while (performance.now() < endMs) {
    try {
      const seen = await within(startPoll(poll), endMs - performance.now() + pollMs);
      const holds = evaluate(what, accept, seen);
      polledMs = performance.now();
      if (!holds) {
        const lastPoll = { last: rawText(seen), lastIsJson: typeof seen !== 'string' };
        const wait: FailedWaitDetails = { condition: what, deadlineMs, waitedMs: window.waitedMs, ...lastPoll };
        const details = { kind: 'lapse', id, expected, ...described(seen, describe), wait, busy: window.busy } as const;
        const text = `${what}: no longer${window.whileText}. Seen: ${wait.last}`;
        throw needsHeartbeats
          ? window.failure(text, { ...details, isLate: true })
          : new ConditionFailure(text, details);
      }
    } catch (thrown) {
      if (isFinal(thrown)) throw thrown;
      last = errorText(thrown);
    }
    await delay(pollMs);
  }
  if (polledMs >= endMs - Math.max(deadlineMs / 4, 2 * pollMs)) return;
  const blindMs = Math.min(deadlineMs, endMs - polledMs);
  const blind = `${what}: could not poll for ${secondsText(blindMs)}${window.whileText}`;
  throw new Inconclusive(`${blind}. Last error: ${last}`, { id, busy: window.busy });
}

/** Calls `poll`, and converts a synchronous exception into a rejection. */
async function startPoll<T>(poll: () => T | Promise<T>): Promise<T> {
  return await poll();
}

/** Known issues can match the code of the error with which the last poll ended. */
function describedError(thrown: unknown): Description {
  return thrown instanceof SwitchlabError ? { fields: { lastError: thrown.code } } : {};
}

function described<T>(seen: T, describe?: DescribePolledValue<T>): Description {
  try {
    const description = describe?.(seen) ?? {};
    return typeof description === 'string' ? { seen: description } : description;
  } catch {
    // A bug in a description must not hide the failure. Reports then show the raw value.
    return {};
  }
}

/** Formats a polled value. Strings, such as command output, are already readable and get a higher length limit. */
function rawText(seen: unknown): string {
  if (typeof seen === 'string') return shorten(seen, 5_000);
  if (seen instanceof Map) return rawText(Object.fromEntries(seen));
  return shorten(JSON.stringify(seen) ?? String(seen), 500);
}

function shorten(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most)} …` : text;
}
