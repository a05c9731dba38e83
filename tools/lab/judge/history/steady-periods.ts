// Divides a timeline into periods in which the lab left the cluster alone.
import {
  type FaultEvent,
  type LinkEvent,
  type TimedEvent,
  isProcessEndingFault,
  isProcessFault,
  type ProcessEvent,
} from './events.ts';

export interface TimelineServer {
  readonly name: string;
  /** The name of the process that hosts the server. A NameServer shares its process with an embedded controller. */
  readonly process: string;
  readonly role: 'namesrv' | 'controller' | 'broker';
  /** True if the broker's configuration file makes it the master. */
  readonly isFixedMaster?: boolean;
  /** True if the group cannot rely on this broker, because it is a learner or the lab has deleted its data. */
  readonly isUnreliable?: boolean;
}

/**
 * A server's condition. `silent`: paused, or cut off from the other servers. `impaired`: starting, stopping, or with a
 * fault that leaves it partly working.
 */
type Health = 'healthy' | 'stopped' | 'silent' | 'impaired';

export interface SteadyPeriod {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly healthy: readonly TimelineServer[];
  readonly silent: readonly TimelineServer[];
}

/**
 * The periods in which each server was either healthy or wholly unavailable, and the healthy ones could reach each
 * other. RocketMQ promises no progress with a half-working server, such as a master with a full disk.
 */
export function steadyPeriods(
  events: readonly TimedEvent[],
  servers: readonly TimelineServer[],
  endMs: number,
): SteadyPeriod[] {
  const processOf = (name: string) => servers.find((server) => server.name === name)?.process ?? name;
  const processes = new Map<string, readonly ProcessEvent[]>();
  const faults = new Map<string, FaultEvent>();
  const links = new Map<string, LinkEvent>();
  const healthOf = (name: string): Health => {
    const health = healthOfProcess(processes.get(processOf(name)));
    const processFaults = [...faults.values()].filter(({ server }) => processOf(server) === processOf(name));
    if (health !== 'healthy' || processFaults.length === 0) return health;
    // A server is silent only if all its faults are disconnections, because a disconnection does not cut links that
    // already have another fault.
    return processFaults.every(({ fault }) => fault === 'disconnected') ? 'silent' : 'impaired';
  };
  const being = (health: Health) => servers.filter(({ name }) => healthOf(name) === health);
  const actions = events.filter(({ kind }) => kind !== 'record' && kind !== 'claim' && kind !== 'route');
  return actions.flatMap((event, i) => {
    if (event.kind === 'process')
      processes.set(event.process, [...(event.what === 'started' ? [] : (processes.get(event.process) ?? [])), event]);
    if (event.kind === 'link') setOrDelete(links, event.link.join(), event.what !== 'healed' && event);
    if (event.kind === 'fault' && !isProcessFault(event) && !isProcessEndingFault(event.fault))
      setOrDelete(faults, `${event.server} ${event.fault}`, event.what === 'begins' && event);
    const isSplit = [...links.values()].some(({ link }) => link.every((name) => healthOf(name) === 'healthy'));
    // Healing another server's links can reconnect a disconnected one.
    const isReconnected = [...faults.values()].some(
      ({ server, fault }) => fault === 'disconnected' && hasHealedLink(actions.slice(0, i + 1), server),
    );
    if (isSplit || isReconnected || being('impaired').length > 0) return [];
    return {
      fromMs: event.atMs,
      untilMs: actions[i + 1]?.atMs ?? endMs,
      healthy: being('healthy'),
      silent: being('silent'),
    };
  });
}

/**
 * Derives a process's health from its events.
 * @param events the process's events since its last start
 */
function healthOfProcess(events: readonly ProcessEvent[] = []): Health {
  if (events.length === 0 || events.some(({ isExit }) => isExit)) return 'stopped';
  const seen = events.map(({ what }) => what);
  if (seen.lastIndexOf('SIGSTOP') > seen.lastIndexOf('SIGCONT')) return 'silent';
  return seen.includes('serves') && !seen.includes('SIGTERM') && !seen.includes('SIGKILL') ? 'healthy' : 'impaired';
}

function hasHealedLink(events: readonly TimedEvent[], server: string): boolean {
  const begins = events.findLastIndex(
    (event) => event.kind === 'fault' && event.server === server && event.fault === 'disconnected',
  );
  return events
    .slice(begins)
    .some((event) => event.kind === 'link' && event.what === 'healed' && event.link.includes(server));
}

function setOrDelete<Value>(map: Map<string, Value>, key: string, value: Value | false): void {
  if (value === false) map.delete(key);
  else map.set(key, value);
}
