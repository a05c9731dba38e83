import type { MessageOrigin } from '../../base/failure.ts';
import { type MessageEvidence, storedBy } from './invariants/checker.ts';
import { isLoss } from './checks.ts';
import type { SendReceipt, Violation } from './history/ledger.ts';
import { type FaultName, faults } from '../faults/faults.ts';
import { masterTerms } from './history/master-terms.ts';
import type { Timed, RecordEvent } from './history/events.ts';

interface Sends extends Pick<MessageEvidence, 'brokerAt'> {
  readonly attempts: readonly SendReceipt[];
}

/** Adds to each violation which brokers stored its messages, and when. Known issues are recognized by those times. */
export function withOrigins(violations: readonly Violation[], sends: Sends, history: readonly Timed[]): Violation[] {
  return violations.map((violation) => {
    const keys = new Set(violation.keys);
    const counts = ({ outcome }: SendReceipt) => (isLoss(violation) ? outcome === 'SEND_OK' : outcome !== 'refused');
    const own = sends.attempts.filter((attempt) => keys.has(attempt.key) && counts(attempt));
    if (own.length === 0) return violation;
    const hasKeys = isLoss(violation) && violation.check !== 'no-acknowledged-loss';
    const byGroup = Map.groupBy(own, ({ brokerName }) => brokerName);
    const origins = [...byGroup.values()].flatMap((ofGroup) => originsOf(ofGroup, sends, history, hasKeys));
    // Only losses are matched to known issues message by message, so other violations omit the long list of sends.
    return { ...violation, origins: isLoss(violation) ? origins : origins.map(({ sends: _sends, ...rest }) => rest) };
  });
}

function originsOf(
  attempts: readonly SendReceipt[],
  sends: Sends,
  history: readonly Timed[],
  hasKeys: boolean,
): MessageOrigin[] {
  const terms = masterTerms(history, attempts[0]!.brokerName);
  const starts = history.flatMap((event) => (event.kind === 'process' && event.release !== undefined ? event : []));
  // Prefer sends with a response, because the others do not show which broker stored the message, or when.
  const answered = attempts.filter((attempt) => storedBy(attempt, sends) !== undefined);
  const stored = (answered.length > 0 ? answered : attempts).map((attempt) => {
    const atMs = answered.length > 0 ? attempt.answeredMs : attempt.sentMs;
    const begun = terms.filter(({ seenMs }) => seenMs <= atMs);
    const broker = storedBy(attempt, sends) ?? begun.at(-1)?.broker ?? attempt.brokerName;
    const release = starts.findLast((start) => start.process === broker && start.atMs <= atMs)?.release;
    return { attempt, broker, release, atMs, term: begun.findLastIndex((term) => term.broker === broker) };
  });
  const inOrder = stored.sort((a, b) => a.atMs - b.atMs);
  const successorId = (term: number) => {
    const name = term === -1 ? undefined : terms[term + 1]?.broker;
    const id = name && history.flatMap((event) => (event.kind === 'record' ? (event.ids?.[name] ?? []) : [])).at(-1);
    return typeof id === 'number' ? { successorId: id } : {};
  };
  const byOrigin = Map.groupBy(inOrder, ({ broker, release, term }) => `${broker} ${release} ${term}`);
  return Array.from(byOrigin.values(), (rows) => ({
    broker: rows[0]!.broker,
    fromMs: rows[0]!.atMs,
    untilMs: rows.at(-1)!.atMs,
    ...(rows[0]!.release !== undefined && { release: rows[0]!.release }),
    ...successorId(rows[0]!.term),
    sends: rows.map(({ attempt }) => [attempt.sentMs, attempt.answeredMs] as const),
    ...(hasKeys && { keys: rows.map(({ attempt }) => attempt.key) }),
  }));
}

/**
 * Adds to a data loss which broker acknowledged the first lost message, and the faults at that time, because the step
 * that detects a loss is seldom the one that caused it.
 * @param history the cluster's events, in order
 */
export function withLossContext(
  violations: readonly Violation[],
  sends: Sends,
  history: readonly Timed[],
): readonly Violation[] {
  const keys = new Set(violations.find(({ check }) => check === 'no-acknowledged-loss')?.keys);
  const lost = sends.attempts.filter(({ key, outcome }) => keys.has(key) && outcome === 'SEND_OK');
  const [first] = lost.toSorted((a, b) => a.answeredMs - b.answeredMs);
  if (first === undefined) return violations;
  const before = history.filter(({ atMs }) => atMs <= first.answeredMs);
  const record = before.findLast(
    (event): event is Timed<RecordEvent> => event.kind === 'record' && event.group === first.brokerName,
  );
  const set = record === undefined ? [] : [`the SyncStateSet is ${record.inSync.join(' and ')}`];
  const state = [...openFaults(before), ...set];
  const then = state.length === 0 ? '' : ` in this state: ${state.join(', ')}`;
  const who = storedBy(first, sends) ?? record?.master ?? first.brokerName;
  const what = `acknowledged messages are lost. ${who} acknowledged the first of them${then}`;
  const [text, singular] = [`${lost.length} ${what}`, lost.length === 1 ? what : undefined];
  return violations.map((one) =>
    one.check === 'no-acknowledged-loss' ? { ...one, text, summary: text, singular } : one,
  );
}

function openFaults(history: readonly Timed[]): string[] {
  const open = new Map<string, string>();
  for (const event of history) {
    if (event.kind !== 'fault') continue;
    if (event.what === 'mended') open.delete(`${event.server} ${event.fault}`);
    else open.set(`${event.server} ${event.fault}`, `${event.server} ${faults[event.fault as FaultName].what}`);
  }
  return [...open.values()];
}
