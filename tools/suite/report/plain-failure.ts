import { type FailedWait, type FailureDetails, failoverText } from '../../base/failure.ts';
import { waitedText } from '../../base/waiting/fair-deadline.ts';
import { readableJson, readableMessage, shortened, withoutData } from './readable-json.ts';

/** What a failed step said, for people. The whole text stays in `report.json`. */
export interface PlainFailure {
  /** What should have been true, as a clause; null if neither the message nor the context says it. */
  readonly expected: string | null;
  /** What was seen instead, as a clause. */
  readonly seen: string;
  /** `Expected that …, but ….`, and any further sentences. */
  readonly text: string;
  /** What was received or logged, as it was; null when there is nothing more. */
  readonly data: string | null;
}

/** What the scenario adds to the message. */
export interface FailureContext {
  /** For a message that does not state an expectation itself. */
  readonly expected?: string;
  /** ` when the master is killed`. */
  readonly when?: string;
  /** Precedes a message that may not be a clause: `the check failed: `. */
  readonly lead?: string;
}

/** Cucumber's word for a step that never ran. */
const stepStates: Readonly<Record<string, string>> = {
  UNDEFINED: 'No such step exists.',
  AMBIGUOUS: 'Several steps match this text.',
  PENDING: 'The step is not implemented yet.',
};

export function plainFailure(failure: FailureDetails, context: FailureContext = {}): PlainFailure {
  const { kind, wait } = failure;
  const { when = '', lead = '' } = context;
  const condition = failure.expected ?? wait?.condition ?? context.expected ?? null;
  const expected = kind === 'timeout' && wait ? `${condition} within ${wait.deadlineMs / 1000} s` : condition;
  const [raw, data] = wait === undefined ? ofMessage(failure) : [ofLastPoll(wait), `Last seen: ${wait.last}`];
  const seen = failure.seen?.replaceAll(/\s+/g, ' ') || raw;
  const clause = !failure.seen && wait === undefined ? lead + seen : seen;
  const first = expected === null ? closed(capital(seen)) : expectedBut(expected + when, clause);
  return { expected, seen, text: [first, ...circumstances(failure)].join(' '), data };
}

/** Without a wait or a preceding failover, the message itself says that the machine was busy. */
function circumstances({ kind, wait, busy, failover }: FailureDetails): string[] {
  if (failover !== undefined && kind !== 'failover')
    return [`This was preceded by ${failoverText(failover)}${busy === undefined ? '' : `, while ${busy}`}.`];
  if (wait === undefined || busy === undefined) return [];
  if (kind === 'lapse' || wait.waitedMs === undefined) return [`This happened while ${busy}.`];
  return [`The wait was extended to ${waitedText(wait.waitedMs)}, because ${busy}.`];
}

/** Steps and conditions of waits are clauses in the present tense, so this form needs no change of their grammar. */
export function expectedBut(expected: string, seen: string): string {
  return closed(`Expected that ${expected}, but ${seen}`);
}

function ofMessage({ message, seen }: FailureDetails): readonly [seen: string, data: string | null] {
  const [first = '', ...rest] = (stepStates[message] ?? message).split('\n');
  const isComplete = seen === undefined && withoutData(first)[1] === null;
  return [readableMessage(first), (isComplete ? rest.join('\n') : message) || null];
}

const errorLengthMax = 240;

/** For a wait without a description of its own, and one whose last poll threw. */
function ofLastPoll({ last, lastIsJson }: FailedWait): string {
  if (['false', 'null', 'undefined', '[]', ''].includes(last)) return 'the condition was false at the last poll';
  const line = last.trim().split('\n')[0]!;
  if (lastIsJson) return `the last poll returned ${shortened(readableJson(line))}`;
  return `the last poll reported: ${shortened(readableMessage(line), errorLengthMax)}`;
}

/** Names such as `broker-a-0` and `electMaster` stay as they are. */
export function capital(text: string): string {
  return /^[a-z]+(?=[ ,:]|$)/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

export function closed(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}
