import { type ClusterLogs, clockTimeText, type LoggedEvent } from './cluster-logs.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { LogEvent } from '../input/evidence.ts';
import type { LoggedBroker } from './servers.ts';
import { findBetween, firstAfter, firstAtOrAfter, lastAtOrBefore } from './time-search.ts';

/** Why the controllers or a NameServer lost contact with a broker. */
export interface Disconnect {
  readonly cause: 'silent' | 'ended';
  /** The reason, worded to follow the broker's name in a sentence, such as `was killed or crashed`. */
  readonly reason: string;
  readonly places: LoggedEvent['places'];
}

/**
 * Maximum time between related events. It allows for timestamps in whole seconds and for queueing before a line is
 * logged.
 */
export const relatedEventsMs = 2000;
/** Maximum time from a broker's shutdown signal until its connections close. */
const stoppingMs = 60_000;

/**
 * Returns the controllers' last loss of contact with a broker in the interval, or null if there was none or the broker
 * had reconnected by `toMs`. A loss just before `toMs` counts even if the broker reconnected, because the controllers
 * act on it at once.
 * @param decidedBy the log source of the controller that acted on the loss. That controller's log takes precedence,
 * because the others may have been cut off.
 */
export function findLastDisconnect(
  logs: ClusterLogs,
  broker: LoggedBroker,
  fromMs: number,
  toMs: number,
  decidedBy?: string,
): Disconnect | null {
  const { group, id } = broker;
  if (id === null) return null;
  const of = { group, id };
  const heard = logs.lastOfEach('heard', of, toMs);
  const losses = (['silent', 'closed'] as const)
    .flatMap((what) => logs.lastOfEach(what, of, toMs + relatedEventsMs))
    .filter(({ atMs }) => atMs >= fromMs)
    .filter(
      (missed) =>
        missed.atMs >= toMs - relatedEventsMs ||
        !heard.some((again) => again.source === missed.source && isLoggedBefore(missed, again)),
    )
    .sort((a, b) => a.atMs - b.atMs);
  const last = losses.findLast(({ source }) => source === decidedBy) ?? losses.at(-1);
  if (last === undefined) return null;
  return last.what === 'silent' ? silent(logs, broker, last) : closedConnectionReason(logs, broker, last);
}

/** Returns the brokers of a group with which the controllers lost contact just before an attempted election. */
export function brokersLostAt(
  logs: ClusterLogs,
  group: string,
  { atMs, source }: LogEvent,
): (LoggedBroker & Disconnect)[] {
  const losses = [...logs.of('silent', { group }), ...logs.of('closed', { group })];
  const ids = new Set(
    losses.filter((loss) => loss.atMs >= atMs - relatedEventsMs && loss.atMs <= atMs).map(({ words }) => words.id!),
  );
  return [...ids].flatMap((id) => {
    const broker = logs.withId(group, id);
    const disconnect = findLastDisconnect(logs, broker, atMs - relatedEventsMs, atMs, source);
    return disconnect === null ? [] : [{ ...broker, ...disconnect }];
  });
}

/**
 * Whether event `a` occurred before event `b`. Within one log, line numbers are compared, because most logs have
 * timestamps in whole seconds.
 */
export function isLoggedBefore(a: LogEvent, b: LogEvent): boolean {
  return a.stream === b.stream ? a.place.line < b.place.line : a.atMs < b.atMs;
}

function silent(logs: ClusterLogs, broker: LoggedBroker, missed: LogEvent): Disconnect {
  const { atMs, words, place } = missed;
  const stopped = stoppedBy(logs, broker, missed);
  if (stopped !== null) return stopped;
  const limitMs = Number(words.limitMs);
  const hung = logs.silence(broker, atMs - limitMs, atMs, limitMs);
  const silenceNote =
    hung !== null
      ? ` (it wrote no log from ${clockTimeText(hung.fromMs)} to ${clockTimeText(hung.toMs)} either)`
      : logs.wrote(broker, atMs - limitMs / 2, atMs)
        ? ', although it was running and logging'
        : '';
  return {
    cause: 'silent',
    reason: `sent no heartbeat for ${secondsText(limitMs, limitMs % 1000 === 0 ? 0 : 1)}${silenceNote}`,
    places: [place],
  };
}

export function closedConnectionReason(logs: ClusterLogs, broker: LoggedBroker, missed: LogEvent): Disconnect {
  const { atMs, place } = missed;
  const stopped = stoppedBy(logs, broker, missed);
  if (stopped !== null) return stopped;
  // A crash shows only at the broker's next start, which logs the abnormal shutdown.
  const crash = firstAtOrAfter(logs.ownOf('killed', broker), atMs - relatedEventsMs);
  const start = firstAfter(logs.ownOf('started', broker), atMs);
  if (crash !== undefined && (start === undefined || crash.atMs <= start.atMs))
    return { cause: 'ended', reason: 'was killed or crashed', places: [place, crash.place] };
  // A heartbeat within `relatedEventsMs` of the closed connection shows that the broker kept running, because no broker
  // restarts that quickly.
  const heartbeats =
    missed.what === 'closed' ? logs.of('heard', { group: broker.group, id: missed.words.id! }, missed.source) : [];
  const again = findBetween(heartbeats, atMs, atMs + relatedEventsMs, (fact) => isLoggedBefore(missed, fact));
  if (again !== undefined) {
    const reason = `lost a connection but kept running, as its heartbeat at ${clockTimeText(again.atMs)} shows (possibly the known issue closed-old-connection-causes-failover)`;
    return { cause: 'ended', reason, places: [place, again.place] };
  }
  return { cause: 'ended', reason: 'exited or lost its connection', places: [place] };
}

function stoppedBy(logs: ClusterLogs, broker: LoggedBroker, { atMs, place }: LogEvent): Disconnect | null {
  const stop = lastAtOrBefore(logs.ownOf('stopped', broker), atMs + relatedEventsMs);
  if (stop === undefined || stop.atMs < atMs - stoppingMs) return null;
  const start = lastAtOrBefore(logs.ownOf('begins', broker), atMs);
  const isAgain = start !== undefined && isLoggedBefore(stop, start);
  return isAgain ? null : { cause: 'ended', reason: 'was stopped', places: [stop.place, place] };
}
