// Decides whether the mechanism of a known issue can have lost a message, or delivered it too early.
import escapeRegExp from 'escape-string-regexp';
import type { MessageOrigin, ViolatedInvariant, LossTrait } from '../../../base/failure.ts';
import type { ProcessEvidence } from './issue-evidence.ts';
import { type LineTime, matchingLineTimes } from './log-times.ts';
import type { LogPeriod, LossMechanism } from '../../../model/known-issues/signature.ts';

/** A lost message or queue. It is identified by a key, by its broker and the times of its send, or by both. */
export interface LostMessage {
  readonly key?: string;
  readonly send?: { readonly origin: MessageOrigin; readonly sentMs: number; readonly answeredMs: number };
}

/** How long after a log line the change that it announces may take effect, or a response may arrive. */
const lagMs = 100;

/**
 * Lists the messages of a loss. Empty if the violation does not identify them, in which case no known issue can explain
 * the loss.
 */
export function lostMessagesOf({ origins, keys = [] }: Pick<ViolatedInvariant, 'origins' | 'keys'>): LostMessage[] {
  if (origins === undefined) return keys.map((key) => ({ key }));
  return origins.flatMap((origin) =>
    (origin.sends ?? []).map(([sentMs, answeredMs], i) => ({
      key: origin.keys?.[i],
      send: { origin, sentMs, answeredMs },
    })),
  );
}

/** Returns the lost messages that meet every condition of a known issue's loss mechanism. */
export function messagesLostByMechanism(
  { namedBy, key: pattern, traits = [], atMost, emptiesQueues, ...timing }: LossMechanism,
  messages: readonly LostMessage[],
  processes: readonly ProcessEvidence[],
): LostMessage[] {
  const has = ({ send }: LostMessage, trait: LossTrait) => send?.origin.traits?.includes(trait) === true;
  const isTimed = Object.keys(timing).length > 0;
  const hasTraits = (message: LostMessage) => traits.every((trait) => has(message, trait));
  const fitting = messages
    .filter(
      (message) =>
        hasTraits(message) && !has(message, 'outlived-faults') && (emptiesQueues || !has(message, 'empty-queue')),
    )
    .filter(({ key = '' }) => pattern === undefined || new RegExp(`^(?:${pattern})$`).test(key));
  const named = namedBy === undefined ? fitting : fitting.filter(isNamedIn(namedBy, processes));
  if (!isTimed) return named.slice(0, atMost);
  return [...Map.groupBy(named, ({ send }) => send?.origin)]
    .flatMap(([origin, ofOrigin]) =>
      origin === undefined ? [] : ofOrigin.filter(hasTiming(timing, origin, processes)),
    )
    .slice(0, atMost);
}

function isNamedIn(pattern: string, processes: readonly ProcessEvidence[]): (message: LostMessage) => boolean {
  const found = processes.flatMap(({ logs }) => logs()).flatMap((log) => log.match(new RegExp(pattern, 'g')) ?? []);
  const text = found.join('\n');
  return ({ key }) => key !== undefined && new RegExp(String.raw`(?<![\w-])${escapeRegExp(key)}(?![\w-])`).test(text);
}

function hasTiming(
  { sent, acknowledged, inFlightAt = [] }: LossMechanism,
  origin: MessageOrigin,
  processes: readonly ProcessEvidence[],
): (message: LostMessage) => boolean {
  const timesOf = lineTimesOf(origin, processes);
  const wasSentIn = covers(sent, timesOf);
  const wasAcknowledgedIn = covers(acknowledged, timesOf);
  const lines = inFlightAt.map(timesOf);
  return ({ send }) => {
    const { sentMs, answeredMs } = send!;
    const isInFlight = ({ earliestMs, latestMs }: LineTime) => sentMs <= latestMs + lagMs && earliestMs <= answeredMs;
    return wasSentIn(sentMs) && wasAcknowledgedIn(answeredMs) && lines.every((times) => times.some(isInFlight));
  };
}

/**
 * Whether all deliveries of a violation fall within a single period, whose start and end are marked by lines in the log
 * of the broker that stored the messages.
 */
export function wasDeliveredInLogPeriod(
  period: LogPeriod,
  { origins, deliveredMs }: Pick<ViolatedInvariant, 'origins' | 'deliveredMs'>,
  processes: readonly ProcessEvidence[],
): boolean {
  if (origins === undefined || deliveredMs === undefined) return false;
  return origins.every((origin) => covers(period, lineTimesOf(origin, processes))(...deliveredMs));
}

type TimesOf = (line: string) => LineTime[];

function lineTimesOf({ broker, fromMs, successorId }: MessageOrigin, processes: readonly ProcessEvidence[]): TimesOf {
  const ownLogs = processes.filter(({ name }) => name === broker).flatMap(({ logs }) => logs());
  return (line) => {
    const pattern = line.replaceAll('{successor}', String(successorId ?? String.raw`\d+`));
    const times = ownLogs.flatMap((log) => matchingLineTimes(pattern, log, fromMs));
    return times.sort((a, b) => a.earliestMs - b.earliestMs);
  };
}

function covers(period: LogPeriod | undefined, timesOf: TimesOf): (fromMs: number, toMs?: number) => boolean {
  if (period === undefined) return () => true;
  const ends = timesOf(period.to);
  const breaks = period.unless === undefined ? [] : timesOf(period.unless);
  const spans = timesOf(period.from).flatMap(({ earliestMs }) => {
    const end = ends.find(({ latestMs }) => latestMs >= earliestMs);
    const isBroken = (lineTime: LineTime) => lineTime.latestMs >= earliestMs && lineTime.earliestMs < end!.earliestMs;
    return end === undefined || breaks.some(isBroken) ? [] : [{ earliestMs, latestMs: end.latestMs + lagMs }];
  });
  return (fromMs, toMs = fromMs) => spans.some(({ earliestMs, latestMs }) => earliestMs <= fromMs && toMs <= latestMs);
}
