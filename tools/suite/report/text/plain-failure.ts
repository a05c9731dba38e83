import { type FailedWaitDetails, type FailureDetails, describeFailover } from '../../../base/failure.ts';
import { waitedText } from '../../../base/waiting/load-aware-deadline.ts';
import { isWrongValue } from '../../../lab/judge/checks.ts';
import { readableJson, readableMessage, truncateWithEllipsis, splitMessageAndJson } from './readable-json.ts';

/** A step's failure in readable form. `report.json` keeps the full text. */
export interface ReadableFailure {
  /** What should have been true, as a clause; null if neither the message nor the context says it. */
  readonly expected: string | null;
  /** What was seen instead, as a clause. */
  readonly seen: string;
  /** What was expected and what was seen, as sentences. */
  readonly text: string;
  /** The raw response or log text, or null if there is none. */
  readonly data: string | null;
}

/** Context from the scenario that completes a failure's message. */
export interface FailureContext {
  /** The expectation to use if the failure's message does not state one. */
  readonly expected?: string;
  /** The circumstance, such as ` when the master is killed`. */
  readonly when?: string;
  /** A prefix for a message that may not be a grammatical clause, such as `the check failed: `. */
  readonly lead?: string;
}

/** Messages for the Cucumber statuses of steps that could not run. */
const stepStates: Readonly<Record<string, string>> = {
  UNDEFINED: 'No such step exists.',
  AMBIGUOUS: 'Several steps match this text.',
  PENDING: 'The step is not implemented yet.',
};

export function describeFailure(failure: FailureDetails, context: FailureContext = {}): ReadableFailure {
  const { kind, wait } = failure;
  const { when = '', lead = '' } = context;
  const condition = failure.expected ?? wait?.condition ?? context.expected ?? null;
  const expected = kind === 'timeout' && wait ? `${condition} within ${wait.deadlineMs / 1000} s` : condition;
  const [raw, data] = wait === undefined ? ofMessage(failure) : [ofLastPoll(wait), `Last seen: ${wait.last}`];
  const seen = failure.seen?.replaceAll(/\s+/g, ' ') || raw;
  const clause = !failure.seen && wait === undefined ? lead + seen : seen;
  const first = expected === null ? withFullStop(capitalized(seen)) : expectedBut(expected + when, clause);
  return { expected, seen, text: [first, ...circumstances(failure)].join(' '), data };
}

/**
 * Sentences about a preceding failover or a busy machine. Other failures mention a busy machine in their own message.
 */
function circumstances(failure: FailureDetails): string[] {
  const { kind, wait, busy, failover } = failure;
  if (failover !== undefined && kind !== 'failover')
    return [`This was preceded by ${describeFailover(failover)}${busy === undefined ? '' : `, while ${busy}`}.`];
  // Mention machine load only for a wait that timed out or lapsed, because load can explain lateness but not a wrong
  // value.
  if (wait === undefined || busy === undefined || isWrongValue(failure)) return [];
  if (kind === 'lapse' || wait.waitedMs === undefined) return [`This happened while ${busy}.`];
  return [`The wait was extended to ${waitedText(wait.waitedMs)}, because ${busy}.`];
}

/**
 * Builds the sentence "Expected that …, but …". Step texts and wait conditions are clauses in the present tense, so
 * they fit this form unchanged.
 */
function expectedBut(expected: string, seen: string): string {
  return withFullStop(`Expected that ${expected}, but ${seen}`);
}

function ofMessage({ message, seen }: FailureDetails): readonly [seen: string, data: string | null] {
  const [first = '', ...rest] = (stepStates[message] ?? message).split('\n');
  const isComplete = seen === undefined && splitMessageAndJson(first)[1] === null;
  return [readableMessage(first), (isComplete ? rest.join('\n') : message) || null];
}

const errorLengthMax = 240;

/**
 * Describes the result of a wait's last poll. It is used if the wait has no description of what it saw, or if the last
 * poll threw.
 */
function ofLastPoll({ last, lastIsJson }: FailedWaitDetails): string {
  if (['false', 'null', 'undefined', '[]', ''].includes(last)) return 'the condition was false at the last poll';
  const line = last.trim().split('\n')[0]!;
  if (lastIsJson) return `the last poll returned ${truncateWithEllipsis(readableJson(line))}`;
  return `the last poll reported: ${truncateWithEllipsis(readableMessage(line), errorLengthMax)}`;
}

/** Capitalizes the first word, unless it is a name such as `broker-a-0` or `electMaster`. */
export function capitalized(text: string): string {
  return /^[a-z]+(?=[ ,:]|$)/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

export function withFullStop(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}
