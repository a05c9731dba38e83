import type { ClusterLogs, LoggedEvent } from './cluster-logs.ts';
import { type Disconnect, closedConnectionReason } from './disconnects.ts';
import type { LogEvent } from '../input/evidence.ts';
import type { LoggedBroker } from './servers.ts';
import { firstAfter, lastAtOrBefore } from './time-search.ts';

/** A period in which the master of a group with fixed roles was unavailable. No slave takes over in such a group. */
export interface MasterOutage extends LoggedEvent, Disconnect {
  /** The time at which the master was available again; null if it had not returned by the end of the logs. */
  readonly backMs: number | null;
}

export interface FixedMaster {
  readonly address: string;
  readonly absences: readonly MasterOutage[];
}

/**
 * A starting broker logs a few lines before the line that marks its start. This is the most by which they precede that
 * line.
 */
const startingMs = 5000;

/** Returns the master of a group with fixed roles and its outages. Null if the logs show no master, or several. */
export function findFixedMaster(logs: ClusterLogs, group: string): FixedMaster | null {
  const members = logs.membersOf(group);
  // Rule out a group that elects its master first, because its brokers still log the `brokerRole` from their
  // configuration files.
  const signsOfElections = ['dledgerMode', 'controllerMode', 'becomesSlave'] as const;
  if (members.some((broker) => signsOfElections.some((sign) => logs.ownOf(sign, broker).length > 0))) return null;
  const isMaster = (broker: LoggedBroker) => {
    const { address } = broker;
    const routes = [...logs.of('routeChanged', { group, address }), ...logs.of('routeLost', { id: '0', address })];
    return routes.length > 0 || logs.ownOf('fixedRole', broker).some(({ words }) => words.role !== 'SLAVE');
  };
  const [master, ...others] = members.filter(isMaster);
  if (master === undefined || others.length > 0) return null;
  return { address: master.address, absences: masterOutagesOf(logs, master) };
}

/** Cache of `masterOutagesOf`, which is called for every master change. */
const known = new WeakMap<LoggedBroker, readonly MasterOutage[]>();

/**
 * Returns a master's outages in time order. They are taken from the NameServer logs or, without those, from the
 * master's own restarts.
 */
export function masterOutagesOf(logs: ClusterLogs, master: LoggedBroker): readonly MasterOutage[] {
  const absences = known.get(master) ?? findAbsences(logs, master);
  known.set(master, absences);
  return absences;
}

function findAbsences(logs: ClusterLogs, master: LoggedBroker): MasterOutage[] {
  const { address } = master;
  const missed = [...logs.of('routeLost', { address }), ...logs.of('unregistered', { address })];
  const returns = [
    ...logs.ownOf('started', master),
    ...logs.of('routeChanged', { address }),
    ...logs.of('registered', { address }),
  ].sort((a, b) => a.atMs - b.atMs);
  const losses = (missed.length > 0 ? missed : crashes(logs, master)).sort((a, b) => a.atMs - b.atMs);
  return losses.map((loss) => {
    const back = firstAfter(returns, loss.atMs);
    const disconnect = closedConnectionReason(logs, master, loss);
    const places = back === undefined ? disconnect.places : [...disconnect.places, back.place];
    const text = `${address} ${disconnect.reason}`;
    return Object.assign(disconnect, { atMs: loss.atMs, backMs: back?.atMs ?? null, text, places });
  });
}

/** Returns the broker's crashes, each dated to the last log line before the following start. */
function crashes(logs: ClusterLogs, master: LoggedBroker): LogEvent[] {
  const begins = logs.ownOf('begins', master);
  return logs.ownOf('killed', master).map((fact) => {
    const start = lastAtOrBefore(begins, fact.atMs) ?? fact;
    const pause = logs.silence(master, start.atMs - startingMs, start.atMs, 1000);
    return Object.assign({}, fact, { atMs: pause?.fromMs ?? start.atMs });
  });
}
