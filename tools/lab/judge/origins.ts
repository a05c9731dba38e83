import type { MessageOrigin, LossTrait } from '../../base/failure.ts';
import { isLoss } from './checks.ts';
import { type SendReceipt, type Violation, storingBrokerName } from './history/ledger.ts';
import { masterTerms, controllerRecordsOfGroup, masterTermIndexAt } from './history/master-terms.ts';
import type { TimedEvent } from './history/events.ts';
import type { GroupEvidence, BrokerReleases } from './history/reading.ts';

type Group = Pick<GroupEvidence, 'history' | 'brokers'>;
type Traits = ReadonlyMap<string, readonly LossTrait[]>;

/** Adds to a violation which brokers stored its messages, and when. Known issues are recognized by those times. */
export function withMessageOrigins(
  violation: Violation,
  sends: readonly SendReceipt[],
  group: Group,
  traits?: Traits,
): Violation {
  const keys = new Set(violation.keys);
  const counts = ({ outcome }: SendReceipt) => (isLoss(violation) ? outcome === 'SEND_OK' : outcome !== 'refused');
  const matchingSends = sends.filter((send) => keys.has(send.key) && counts(send));
  if (matchingSends.length === 0) return violation;
  const byGroup = Map.groupBy(matchingSends, ({ brokerName }) => brokerName);
  const origins = [...byGroup.values()].flatMap((ofGroup) => originsOf(violation, ofGroup, group, traits));
  // Only losses are matched to known issues message by message, so other violations omit the long list of sends.
  return { ...violation, origins: isLoss(violation) ? origins : origins.map(({ sends: _sends, ...rest }) => rest) };
}

function originsOf(
  violation: Violation,
  attempts: readonly SendReceipt[],
  { history, brokers }: Group,
  traits?: Traits,
): MessageOrigin[] {
  const hasKeys = isLoss(violation) && violation.check !== 'no-acknowledged-loss';
  const deliverers = new Set(violation.deliveredBy?.map((address) => brokers.get(address)));
  const terms = masterTerms(history, attempts[0]!.brokerName);
  const starts = history.flatMap((event) => (event.kind === 'process' && event.release !== undefined ? event : []));
  // Prefer sends with a response, because the others do not show which broker stored the message, or when.
  const answered = attempts.filter((attempt) => storingBrokerName(attempt, brokers) !== undefined);
  const stored = (answered.length > 0 ? answered : attempts).map((attempt) => {
    const atMs = answered.length > 0 ? attempt.answeredMs : attempt.sentMs;
    const begun = terms.filter(({ seenMs }) => seenMs <= atMs);
    // A producer with an old route still sends to a replaced master, which then is the one that delivers the message.
    const addressed = begun.findLast(({ broker }) => deliverers.has(broker)) ?? begun.at(-1);
    const broker = storingBrokerName(attempt, brokers) ?? addressed?.broker ?? attempt.brokerName;
    const release = starts.findLast((start) => start.process === broker && start.atMs <= atMs)?.release;
    return { attempt, broker, release, atMs, term: masterTermIndexAt(terms, broker, atMs) };
  });
  const inOrder = stored.sort((a, b) => a.atMs - b.atMs);
  const successorId = (term: number) => {
    const name = term === -1 ? undefined : terms[term + 1]?.broker;
    const id = name && history.flatMap((event) => (event.kind === 'record' ? (event.ids?.[name] ?? []) : [])).at(-1);
    return typeof id === 'number' ? { successorId: id } : {};
  };
  const byOrigin = Map.groupBy(inOrder, ({ broker, release, term, attempt }) =>
    [broker, release, term, traits?.get(attempt.key)].join(),
  );
  return Array.from(byOrigin.values(), (rows) => ({
    broker: rows[0]!.broker,
    fromMs: rows[0]!.atMs,
    untilMs: rows.at(-1)!.atMs,
    ...(rows[0]!.release !== undefined && { release: rows[0]!.release }),
    ...successorId(rows[0]!.term),
    ...(traits && { traits: traits.get(rows[0]!.attempt.key) }),
    sends: rows.map(({ attempt }) => [attempt.sentMs, attempt.answeredMs] as const),
    ...(hasKeys && { keys: rows.map(({ attempt }) => attempt.key) }),
  }));
}

/**
 * Extends the text of a loss violation with the broker that acknowledged the first lost message, and the faults that
 * were active then. This helps because the step that detects a loss is seldom the step that caused it.
 */
export function withLossContext(
  violation: Violation,
  lost: readonly SendReceipt[],
  { history, brokers }: Group,
): Violation {
  if (violation.check !== 'no-acknowledged-loss') return violation;
  const first = lost.reduce((a, b) => (b.answeredMs < a.answeredMs ? b : a));
  const before = history.filter(({ atMs }) => atMs <= first.answeredMs);
  const record = controllerRecordsOfGroup(before, first.brokerName).at(-1);
  const set = record === undefined ? [] : [`the SyncStateSet is ${record.inSync.join(' and ')}`];
  const state = [...openFaults(before), ...set];
  const then = state.length === 0 ? '' : ` in this state: ${state.join(', ')}`;
  const who = storingBrokerName(first, brokers) ?? record?.master ?? first.brokerName;
  const context = `. ${who} acknowledged the first of them${then}`;
  const text = violation.summary + context;
  return { ...violation, text, summary: text, singular: violation.singular && violation.singular + context };
}

function openFaults(history: readonly TimedEvent[]): string[] {
  const open = new Map<string, string>();
  for (const event of history) {
    if (event.kind !== 'fault') continue;
    if (event.what === 'mended') open.delete(`${event.server} ${event.fault}`);
    else open.set(`${event.server} ${event.fault}`, `fault "${event.fault}" on ${event.server}`);
  }
  return [...open.values()];
}

/** Adds the broker that a violation is about, so that only an issue of that broker's release can explain it. */
export function withServer(violation: Violation, { master, releases }: BrokerReleases): Violation {
  const name = violation.fields?.process ?? master ?? '';
  const release = releases[name];
  return release === undefined || violation.server !== undefined
    ? violation
    : { ...violation, server: { name, release } };
}
