import { toPrintableLine } from '../../base/text/one-line.ts';
import { type BrokerGroup, groupsOf } from '../../model/cluster/groups.ts';
import { isResponding, type ServerSnapshot, type Snapshot } from '../../model/cluster/snapshot.ts';
import { unreachableText } from '../../model/cluster/unreachable.ts';
import { type UncheckedItem, uncheckedKey } from '../../model/cluster/unchecked.ts';

export interface WatchEvent {
  /** When the change was observed, in ms since the epoch. */
  readonly atMs: number;
  readonly event: 'master' | 'sync-state-set' | 'server' | 'leader' | 'probe' | 'unchecked';
  /**
   * What the event concerns: a broker group, `controllers` or `NameServers`. For an `unchecked` event, it is a group or
   * the address of a server.
   */
  readonly about: string;
  readonly text: string;
  /** The content of `text` as separate fields, for programs. */
  readonly facts: Readonly<Record<string, string | number | boolean | readonly string[] | null>>;
}

/** Returns the changes between two snapshots, with causes before their effects. */
export function eventsBetween(before: Snapshot, now: Snapshot): WatchEvent[] {
  const formerGroups = new Map(groupsOf(before).map((group) => [group.name, group]));
  const events = [
    ...servers('NameServers', before.namesrvs, now.namesrvs),
    ...servers('controllers', before.controllers, now.controllers),
    ...leaderEvents(before, now),
    ...groupsOf(now).flatMap((group) => groupEvents(formerGroups.get(group.name), group)),
    ...uncheckedEvents(before.unchecked, now.unchecked),
  ];
  return events.map((event) => Object.assign({ atMs: now.atMs }, event));
}

type Untimed = Omit<WatchEvent, 'atMs'>;

function servers(about: string, before: readonly ServerSnapshot[], now: readonly ServerSnapshot[]): Untimed[] {
  const responded = new Map(before.map((server) => [server.address, isResponding(server)]));
  return now.flatMap(({ address, unreachable }): Untimed[] => {
    const answers = unreachable === null;
    if ((responded.get(address) ?? true) === answers) return [];
    const text = `${address} ${answers ? 'responds again' : unreachableText(unreachable)}`;
    return [{ event: 'server', about, text, facts: { server: address, answers } }];
  });
}

/** Reports each failed check once when it starts failing, and not again while it keeps failing. */
function uncheckedEvents(before: readonly UncheckedItem[], now: readonly UncheckedItem[]): Untimed[] {
  const known = new Set(before.map(uncheckedKey));
  return now
    .filter((entry) => !known.has(uncheckedKey(entry)))
    .map(({ subject, what, reason }) => {
      return { event: 'unchecked', about: subject, text: `not checked: ${what}: ${reason}`, facts: { what, reason } };
    });
}

function leadersOf({ controllers }: Snapshot): string[] {
  return controllers.filter(({ metadata }) => metadata?.isLeader).map(({ address }) => address);
}

function leaderEvents(earlier: Snapshot, later: Snapshot): Untimed[] {
  const before = leadersOf(earlier);
  const now = leadersOf(later);
  const fresh = now.filter((address) => !before.includes(address));
  const gone = before.filter((address) => !now.includes(address));
  return Array.from({ length: Math.max(fresh.length, gone.length) }, (_, i): Untimed => {
    const leader = fresh[i] ?? null;
    const former = gone[i] ?? null;
    const ended = now.length === 0 ? 'no leader' : `${former} is no longer the leader`;
    const text = leader === null ? ended : `${leader} is the leader${former === null ? '' : `; previously ${former}`}`;
    return { event: 'leader', about: 'controllers', text, facts: { leader, former } };
  });
}

function groupEvents(before: BrokerGroup | undefined, now: BrokerGroup): Untimed[] {
  return [
    ...servers(now.name, before?.replicas ?? [], now.replicas),
    ...masterEvents(before, now),
    ...(before === undefined ? [] : setEvents(before, now)),
  ];
}

function masterEvents(before: BrokerGroup | undefined, now: BrokerGroup): Untimed[] {
  const former = before?.master?.address ?? null;
  const master = now.master?.address ?? null;
  const epoch = now.record?.masterEpoch ?? null;
  // While no controller reports, the epoch is unknown, which is not a change.
  const isNewEpoch = epoch !== null && (before?.record?.masterEpoch ?? epoch) !== epoch;
  if (before !== undefined && master === former && !isNewEpoch) return [];
  const inEpoch = epoch === null ? '' : `, epoch ${epoch}`;
  const again = before !== undefined && master === former ? ' again' : '';
  const last = former === null || former === master ? '' : `; previously ${former}`;
  const text = master === null ? `no master${last}` : `${master} is master${again}${inEpoch}${last}`;
  return [{ event: 'master', about: now.name, text, facts: { master, epoch, former } }];
}

function setEvents(before: BrokerGroup, now: BrokerGroup): Untimed[] {
  const [former, inSync] = [before, now].map(({ record }) =>
    record?.inSyncReplicas.map((replica) => replica.brokerAddress),
  );
  if (former === undefined || inSync === undefined) return [];
  const event = (address: string, isIn: boolean): Untimed => ({
    event: 'sync-state-set',
    about: now.name,
    text: `${address} ${isIn ? 'is in' : 'has left'} the SyncStateSet`,
    facts: { broker: address, inSync: isIn, syncStateSet: inSync },
  });
  return [
    ...former.filter((address) => !inSync.includes(address)).map((address) => event(address, false)),
    ...inSync.filter((address) => !former.includes(address)).map((address) => event(address, true)),
  ];
}

/** Formats an event: `14:02:11 broker-a: 10.0.1.1:10911 is master, epoch 7; previously 10.0.1.2:10911` */
export function eventText({ atMs, about, text }: WatchEvent): string {
  return `${localTimeText(atMs)} ${toPrintableLine(`${about}: ${text}`)}`;
}

export function localTimeText(ms: number): string {
  return new Date(ms).toLocaleTimeString('sv');
}

export function eventJson({ atMs, event, about, text, facts }: WatchEvent): string {
  return JSON.stringify({ time: new Date(atMs).toISOString(), event, about, text, ...facts });
}
