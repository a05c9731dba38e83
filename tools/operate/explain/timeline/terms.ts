import { findCommittingLeaderChange } from './clocks.ts';
import { type ClusterLogs, clockTimeText, type LoggedEvent } from './cluster-logs.ts';
import { brokersLostAt, findLastDisconnect, isLoggedBefore, relatedEventsMs } from './disconnects.ts';
import type { TimelineEventName } from './event-lines.ts';
import { type MasterOutage, masterOutagesOf } from './fixed-roles.ts';
import type { LogEvent } from '../input/evidence.ts';
import type { LoggedBroker } from './servers.ts';
import { findBetween, firstAtOrAfter, binarySearchFirstIndex, lastAtOrBefore } from './time-search.ts';

export type ElectionCause = 'first' | 'silent' | 'ended' | 'asked' | 'new controller' | 'no master' | 'unknown';

/** One master's term, as the logs show it: the time from its election to the next election. */
export interface LoggedMasterTerm {
  /** The master's address. */
  readonly master: string;
  /** The master's id as assigned by the controllers; null without controllers. */
  readonly id: string | null;
  readonly epoch: number;
  readonly atMs: number;
  /** Why the election took place; null if the broker was already master when the logs begin. */
  readonly cause: ElectionCause | null;
  /** The reason, worded to follow "because". */
  readonly why: string;
  readonly places: LoggedEvent['places'];
}

/**
 * Maximum time from the cause of an election to the election. It is long because a new controller leader first waits
 * for heartbeats.
 */
const electionMs = 60_000;

export function masterTermsOf(logs: ClusterLogs, group: string): LoggedMasterTerm[] {
  const elections = logs.of('elected', { group });
  const turns = [...logs.of('becomesMaster', { group }), ...dledgerLeaders(logs, group)];
  const epochOf = ({ words }: LogEvent) => Number(words.epoch);
  const electionsByEpoch = Map.groupBy(elections, epochOf);
  const turnsByEpoch = Map.groupBy(
    turns.toSorted((a, b) => a.atMs - b.atMs),
    epochOf,
  );
  const isDecided = (turn: LogEvent) =>
    (electionsByEpoch.get(epochOf(turn))?.[0]!.atMs ?? Infinity) <= turn.atMs + relatedEventsMs;
  const changes = [...elections, ...turns.filter((turn) => !isDecided(turn))];
  // Order by epoch, which is immune to clock skew. If epochs repeat because the controllers lost their data, order by
  // time.
  const isAnew =
    new Set(changes.map((fact) => `${epochOf(fact)} ${fact.atMs}`)).size > new Set(changes.map(epochOf)).size;
  const order = (a: LogEvent, b: LogEvent) => (isAnew ? a.atMs - b.atMs : epochOf(a) - epochOf(b));
  const terms: LoggedMasterTerm[] = [];
  for (const fact of changes.sort(order)) {
    const { atMs, words, place } = fact;
    const epoch = epochOf(fact);
    if (terms.length === 0) terms.push(...masterBefore(logs, group, epoch));
    const isElection = fact.what === 'elected';
    if (terms.length === 0 && isElection && epoch > 1) terms.push(...masterLostBefore(logs, group, fact));
    const last = terms.at(-1);
    // A broker can log twice that it becomes master of the same epoch.
    if (last?.epoch === epoch && last.master === words.address && !(isElection && isAnew)) continue;
    const reason =
      epoch === 1
        ? reasonForFirst(last)
        : isElection
          ? reasonFor(logs, group, last, fact)
          : withoutControllers(logs, group, last, fact);
    const turn = isElection ? firstAtOrAfter(turnsByEpoch.get(epoch) ?? [], atMs - relatedEventsMs) : undefined;
    const places = [...reason.places, place, ...(turn === undefined ? [] : [turn.place])];
    const id = isElection ? words.id! : (logs.byAddress(words.address!)?.id ?? null);
    const term = { master: words.address!, id, epoch, atMs, ...reason, places };
    const leader = turn && findCommittingLeaderChange(logs.of('leads'), fact, turn);
    terms.push(leader === undefined ? term : delayedUntil(leader, term));
  }
  return terms.length === 0 ? masterBefore(logs, group, Infinity) : terms;
}

function delayedUntil({ atMs, words, place }: LogEvent, term: LoggedMasterTerm): LoggedMasterTerm {
  const why = `${term.why}; the election of ${clockTimeText(term.atMs)} took effect only when controller ${words.controller} became leader, unless the broker's clock is ahead`;
  return { ...term, atMs, why, places: term.places.toSpliced(-1, 0, place) };
}

/**
 * Returns the events in which a DLedger member became leader. The member's address, which the log line lacks, is added
 * to each event.
 */
function dledgerLeaders(logs: ClusterLogs, group: string): LogEvent[] {
  return logs.membersOf(group).flatMap((broker) => {
    const { address } = broker;
    return logs
      .ownOf('leadsDledger', broker)
      .map((fact) => Object.assign({}, fact, { words: { ...fact.words, address } }));
  });
}

/** Infers the master from before the first logged election, from lines in which other servers name it. */
function masterBefore(logs: ClusterLogs, group: string, firstEpoch: number): LoggedMasterTerm[] {
  const members = new Set(logs.membersOf(group).map(({ address }) => address));
  const onRecord = [...members].flatMap((address) => logs.of('onRecord', { address }));
  const seen = [...onRecord, ...logs.of('becomesSlave', { group })]
    .map((fact) => ({ fact, master: fact.words.address ?? fact.words.master!, epoch: Number(fact.words.epoch) }))
    .filter(({ master, epoch }) => members.has(master) && epoch < firstEpoch)
    .sort((a, b) => b.epoch - a.epoch || a.fact.atMs - b.fact.atMs)[0];
  if (seen === undefined) return [];
  const { fact, master, epoch } = seen;
  const id = fact.words.address === undefined ? null : fact.words.id!;
  const why = 'it was already master at the start of these logs';
  return [{ master, id, epoch, atMs: fact.atMs, cause: null, why, places: [fact.place] }];
}

/**
 * Returns what led to the first logged election: the failed attempts before it, and the brokers with which the
 * controllers had lost contact at the first attempt.
 */
function preludeOf(logs: ClusterLogs, group: string, election: LogEvent) {
  const failed = logs.of('unelected', { group }).filter((fact) => isLoggedBefore(fact, election));
  const attempt = failed[0] ?? election;
  const lost = brokersLostAt(logs, group, attempt).filter(({ id }) => mayHaveTriggered(logs, id!, attempt));
  return { failed, atMs: attempt.atMs, lost };
}

/** Whether the loss of a broker can be why a controller attempted an election, if the former master is unknown. */
function mayHaveTriggered(logs: ClusterLogs, id: string, attempt: LogEvent): boolean {
  const { atMs, source, words } = attempt;
  const ignored = logs.of('lossIgnored', { group: words.group!, id }, source);
  return (
    id !== words.id &&
    findBetween(ignored, atMs - relatedEventsMs, atMs, (fact) => isLoggedBefore(fact, attempt)) === undefined
  );
}

/**
 * Infers the former master when no log line names it, from the broker that was lost just before the election.
 * Controllers start an election when they lose contact with the master, but not with a slave.
 */
function masterLostBefore(logs: ClusterLogs, group: string, election: LogEvent): LoggedMasterTerm[] {
  const { failed, atMs, lost } = preludeOf(logs, group, election);
  if (lost.length !== 1) return [];
  const { address, id, places } = lost[0]!;
  // Subtract the failed elections too, because each of them also increments the epoch.
  const epoch = Math.max(1, Number(election.words.epoch) - 1 - failed.length);
  const why = 'inferred, because an election began when the controllers lost contact with it';
  return [{ master: address, id, epoch, atMs, cause: null, why, places: places.slice(0, 1) }];
}

type Reason = Pick<LoggedMasterTerm, 'cause' | 'why' | 'places'>;

const tooLate: Reason = { cause: 'unknown', why: 'the logs start too late to show why', places: [] };

function reasonForFirst(last: LoggedMasterTerm | undefined): Reason {
  const why =
    last === undefined ? 'it is the first master of the group' : 'the controllers no longer had a master on record';
  return { cause: 'first', why, places: [] };
}

function noMasterSince({ atMs, place }: LogEvent): Reason {
  return { cause: 'no master', why: `there had been no master since ${clockTimeText(atMs)}`, places: [place] };
}

/**
 * Returns lost contact with a broker as the reason for an election, for logs that do not say how contact was lost; null
 * if the logs show no such loss. `masterId` is null if the former master is unknown.
 */
function lostContact(logs: ClusterLogs, group: string, masterId: string | null, election: LogEvent): Reason | null {
  const { atMs } = election;
  const event = findBetween(
    logs.of('inactive', { group }),
    atMs - relatedEventsMs,
    atMs,
    (fact) =>
      isLoggedBefore(fact, election) &&
      (masterId === null ? mayHaveTriggered(logs, fact.words.id!, election) : fact.words.id === masterId),
  );
  if (event === undefined) return null;
  const why = `the controllers lost contact with ${logs.withId(group, event.words.id!).address}`;
  return { cause: 'unknown', why, places: [event.place] };
}

function reasonAfterUnknownMaster(logs: ClusterLogs, group: string, election: LogEvent): Reason {
  const { failed, lost } = preludeOf(logs, group, election);
  if (lost.length === 0)
    return failed.length === 0 ? (lostContact(logs, group, null, election) ?? tooLate) : noMasterSince(failed[0]!);
  const why = lost.map(({ address, reason }) => `${address} ${reason}`).join(', and ');
  return { cause: lost[0]!.cause, why, places: lost.flatMap(({ places }) => places) };
}

/** The start of a term, or 0 if it began before the logs. */
const knownStartMs = ({ cause, atMs }: LoggedMasterTerm) => (cause === null ? 0 : atMs);

function reasonFor(logs: ClusterLogs, group: string, last: LoggedMasterTerm | undefined, election: LogEvent): Reason {
  const { atMs } = election;
  if (last === undefined) return reasonAfterUnknownMaster(logs, group, election);
  const sinceMs = knownStartMs(last);
  const gone = findBetween(logs.of('unelected', { group }), sinceMs, atMs + relatedEventsMs, (fact) =>
    isLoggedBefore(fact, election),
  );
  const { atMs: neededMs, source } = gone ?? election;
  const former = logs.byAddress(last.master) ?? (last.id === null ? undefined : logs.withId(group, last.id));
  const asKnown = former && { ...former, id: last.id ?? former.id };
  const disconnect =
    asKnown === undefined
      ? null
      : findLastDisconnect(logs, asKnown, Math.max(sinceMs, neededMs - electionMs), neededMs, source);
  if (disconnect !== null) {
    const { cause, reason, places } = disconnect;
    const why = `${last.master} ${reason}`;
    if (gone === undefined) return { cause, why, places };
    const until = `${why}; no replica had been eligible for election since ${clockTimeText(gone.atMs)}`;
    return { cause, why: until, places: [...places, gone.place] };
  }
  if (gone !== undefined) return noMasterSince(gone);
  // Look for an outage of the master in its own or the NameServers' logs. The controller's log may lack the disconnect,
  // because the line was dropped or the controller started after the master had gone. The outage can be long before the
  // election, because controllers attempt no election while no replica is alive.
  const absence = former === undefined ? null : absenceAt(logs, former, sinceMs, election);
  if (absence !== null) return absence;
  const leader = lastAtOrBefore(logs.of('leads'), atMs);
  const isNear = leader !== undefined && leader.atMs >= sinceMs && atMs - leader.atMs < electionMs;
  if (isNear && !hasHeardOf(logs, leader, group, asKnown?.id ?? last.id, atMs)) {
    const why = `controller ${leader.words.controller} had just become leader and had received no heartbeat from ${last.master}`;
    return { cause: 'new controller', why, places: [leader.place] };
  }
  const lost = lostContact(logs, group, asKnown?.id ?? last.id, election);
  if (lost !== null) return lost;
  const lacksElections = Number(election.words.epoch) > last.epoch + 1 && logs.beginOf(election) > sinceMs;
  if (lacksElections || atMs - logs.beginOf(election) < relatedEventsMs) return tooLate;
  // The remaining explanation is an operator's request, because controllers replace a live master for no other reason.
  return {
    cause: 'asked',
    why: `an operator requested it (the controllers still considered ${last.master} alive)`,
    places: [],
  };
}

/**
 * Whether a controller has received a broker's heartbeat since its own start. Brokers send heartbeats to follower
 * controllers too.
 */
function hasHeardOf(logs: ClusterLogs, { source }: LogEvent, group: string, id: string | null, atMs: number): boolean {
  const begin = lastAtOrBefore(logs.of('begins', {}, source), atMs);
  const last = id === null ? undefined : lastAtOrBefore(logs.of('heard', { group, id }, source), atMs);
  return last !== undefined && (begin === undefined || isLoggedBefore(begin, last));
}

function withoutControllers(
  logs: ClusterLogs,
  group: string,
  last: LoggedMasterTerm | undefined,
  turn: LogEvent,
): Reason {
  const { atMs, what } = turn;
  const former = last && logs.byAddress(last.master);
  const absence = former === undefined ? null : absenceAt(logs, former, knownStartMs(last!), turn);
  if (absence !== null) return absence;
  if (what === 'leadsDledger') return dledgerReason(logs, group, Math.max(last?.atMs ?? 0, atMs - electionMs), atMs);
  return { cause: 'unknown', why: 'no controller log here gives the reason', places: [] };
}

/**
 * Determines the reason for a DLedger election. The DLedger library logs to `broker_default.log` and names members by
 * id.
 */
function dledgerReason(logs: ClusterLogs, group: string, fromMs: number, toMs: number): Reason {
  const latest = (what: TimelineEventName) =>
    logs
      .membersOf(group)
      .flatMap((broker) => lastAtOrBefore(logs.ownOf(what, broker), toMs + relatedEventsMs) ?? [])
      .find(({ atMs }) => atMs >= fromMs);
  const transfer = latest('handsOver');
  const timeout = latest('leaderSilent');
  if (transfer !== undefined) {
    const why = `the leader handed over to ${transfer.words.member}, the preferredLeaderId`;
    return { cause: 'asked', why, places: [transfer.place] };
  }
  if (timeout === undefined) return { cause: 'unknown', why: 'the DLedger group elected it', places: [] };
  return { cause: 'silent', why: `the leader ${timeout.words.member} sent no heartbeat`, places: [timeout.place] };
}

/**
 * Returns an outage of the master as the reason for an election, if the master's logs or the NameServers' logs show
 * one.
 * @param fromMs outages that began earlier are ignored
 */
function absenceAt(logs: ClusterLogs, master: LoggedBroker, fromMs: number, election: LogEvent): Reason | null {
  const { atMs } = election;
  const absences = masterOutagesOf(logs, master);
  const isCurrent = (outage: MasterOutage) =>
    outage.atMs >= fromMs - relatedEventsMs && (outage.backMs ?? Infinity) >= atMs;
  const absence = absences[binarySearchFirstIndex(absences, isCurrent)];
  return absence === undefined || absence.atMs > atMs + relatedEventsMs || keptRunning(logs, master, absence, election)
    ? null
    : { cause: absence.cause, why: absence.text, places: absence.places };
}

/**
 * Whether a master was only cut off from a NameServer: it logged no stop or restart, and stepped down at the election.
 */
function keptRunning(
  logs: ClusterLogs,
  master: LoggedBroker,
  outage: MasterOutage,
  { atMs, words }: LogEvent,
): boolean {
  const since = (what: TimelineEventName, fromMs: number) =>
    findBetween(logs.ownOf(what, master), fromMs, atMs + relatedEventsMs, () => true);
  return (
    since('becomesSlave', atMs - relatedEventsMs)?.words.epoch === words.epoch &&
    (['stopped', 'begins', 'killed'] as const).every((what) => since(what, outage.atMs - electionMs) === undefined)
  );
}
