import { existsSync } from 'node:fs';
import type { Release } from '../../../../reference-impl/base/release.ts';
import type { BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { until } from '../../../base/waiting/until.ts';
import type { LabProcess } from '../../machine/processes.ts';
import type { Target } from '../../targets/target.ts';
import type { Traffic } from '../../traffic/traffic.ts';
import type { RecordObservation } from '../../trial/trial.ts';
import { type TrafficActivity, topicFlowsSince } from '../../traffic/activity.ts';
import type { HistoryRecorder } from '../../run/history-recorder.ts';
import type { Observer } from '../../cluster/observer.ts';
import type { Profile } from '../../settings/profile.ts';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';
import { faultFreePeriods } from '../../judge/history/fault-free-periods.ts';
import type { TimelineServer } from '../../judge/history/steady-periods.ts';
import { allowsUncleanElections, replicasNeeded } from '../../judge/quorum.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import type { TimelineReading } from '../../judge/history/timeline-reading.ts';

const readWrite = 6;

export interface WatchedServer extends Pick<TimelineServer, 'name' | 'process' | 'role'> {
  /** The announced `host:port`. */
  readonly address: string;
  readonly state: LabProcess['state'];
  /** True if the server's host has lost power, so that its connections were never closed. */
  readonly isPowerless?: boolean;
  /** Every target that the server runs at some time, before or after an upgrade. */
  readonly targets: readonly Target[];
  /**
   * The server's settings over time: first those of its configuration file, then those after each change at run time.
   */
  readonly settings: readonly Settings[];
  /** Where a broker keeps its commit log. */
  readonly logFolders: readonly string[];
  /** In DLedger mode, the folder in which the commit log continues. */
  readonly dledgerFolder?: string;
  /** True if the lab has deleted the server's data. */
  readonly isWiped?: boolean;
}

/**
 * The view of a running broker group that the checks shared by all runners work on. It describes one moment, so create
 * a new one for each check.
 */
export interface WatchedGroup {
  readonly name: string;
  readonly roles: TimelineReading['roles'];
  readonly observer: Observer;
  readonly history: HistoryRecorder;
  /** The group's replicas, and every NameServer and controller. */
  readonly servers: readonly WatchedServer[];
  /** The links that have a fault. `from` is the server that opens the connection. */
  readonly brokenLinks: readonly { readonly from: string; readonly to: string }[];
  /** Whether the cluster has no other broker group. */
  readonly isOnlyGroup: boolean;
  /** The ordinary producers and consumers, if they have started. */
  readonly traffic: Pick<Traffic, 'topic' | 'ledger' | 'queueLocks'> | null;
  readonly activities: readonly TrafficActivity[];
  readonly clientOptions: (release: Release) => BaseClientOptions;
  readonly observe: RecordObservation;
  readonly deadlines: Profile['deadlines'];
  /** The longest time that a failover may take under the group's settings, if that is known. */
  readonly failoverMs?: number;
  /** When the group's controllers last lost all their data. */
  readonly epochsSinceMs?: number;
  /**
   * The time at which an operator restored a permission that was withheld from the group's clients. No progress is
   * required before it.
   */
  readonly permittedSinceMs?: number;
  readonly reconfiguredMs?: number;
  /** The group's brokers may have deleted the log files below this offset. */
  readonly expiredBelow?: number;
}

export function replicasOf({ servers }: WatchedGroup): WatchedServer[] {
  return servers.filter(({ role }) => role === 'broker');
}

export function controllersOf({ servers }: WatchedGroup): WatchedServer[] {
  return servers.filter(({ role }) => role === 'controller');
}

export function isRunning({ state }: WatchedServer): boolean {
  return state === 'running';
}

export function currentSettings({ settings }: WatchedServer): Settings {
  return settings.at(-1)!;
}

/** The newest release whose clients every broker accepts. With ACLs, release 4 refuses the signatures of newer ones. */
export function clientReleaseOf(group: WatchedGroup): Release {
  const targets = replicasOf(group).flatMap((replica) => replica.targets);
  return targets.some(({ release }) => release === 'old') ? 'old' : 'new';
}

/** Whether all started brokers are now running, listed and connected to each other. */
export function isFaultFree(group: WatchedGroup): boolean {
  const names = new Set(replicasOf(group).map(({ name }) => name));
  return faultFreePeriods(group.observer.history, names).at(-1)?.untilMs === Infinity;
}

/** Waits until the NameServers list a master. */
export async function listedMasterOf(group: WatchedGroup): Promise<WatchedServer> {
  const poll = () => group.observer.master(group.name);
  const { name } = await until('the group has a master', poll, () => true, { deadlineMs: group.deadlines.switch });
  return replicasOf(group).find((replica) => replica.name === name)!;
}

export async function logEndOf({ name, roles, observer }: WatchedGroup, replica: string): Promise<number> {
  if (roles === 'elected') return (await observer.epochs(replica)).maxOffset;
  const { address } = observer.members(name).find((member) => member.name === replica)!;
  return Number((await observer.operator.brokerRuntimeInfo(address)).commitLogMaxOffset);
}

export function progressDeadlineMs({ deadlines, failoverMs = 0 }: WatchedGroup): number {
  return Math.max(deadlines.switch, failoverMs);
}

/**
 * Builds the group's timeline for the judge.
 * @param sinceMs the time from which the group must make progress. With null, only its elections and epochs are judged.
 */
export function timelineOf(group: WatchedGroup, sinceMs: number | null): Omit<TimelineReading, 'atMs'> {
  const { name, roles, observer, servers, epochsSinceMs = 0 } = group;
  return {
    type: 'timeline',
    group: name,
    roles,
    events: [...observer.history],
    servers: servers.map(toTimelineServer),
    epochsSinceMs,
    allowsUnclean: allowsUncleanElections(servers.flatMap(({ settings }) => settings)),
    // Require no progress if the controllers have lost their data, because they then never elect a master of this group
    // again.
    ...(sinceMs !== null && epochsSinceMs === 0 && trafficOf(group, sinceMs)),
  };
}

export function toTimelineServer({
  name,
  process,
  role,
  settings: [serverSettings = {}],
  isWiped = false,
}: WatchedServer): TimelineServer {
  const isFixedMaster =
    role === 'broker' && !isSettingTrue(serverSettings.enableControllerMode) && serverSettings.brokerRole !== 'SLAVE';
  return { name, process, role, isFixedMaster, isUnreliable: isWiped || isSettingTrue(serverSettings.asyncLearner) };
}

function trafficOf(group: WatchedGroup, sinceMs: number): Pick<TimelineReading, 'progress' | 'offsets'> {
  const { name, roles, observer, activities, deadlines } = group;
  const replicas = replicasOf(group);
  const others = new Set(
    observer.history.flatMap((event) => (event.kind === 'route' && event.group !== name ? event.group : [])),
  );
  const isRestricted = replicas.some(({ settings }) =>
    settings.some(({ brokerPermission = readWrite }) => Number(brokerPermission) < readWrite),
  );
  const servedSinceMs = isRestricted ? Infinity : Math.max(sinceMs, group.permittedSinceMs ?? 0);
  return {
    progress: {
      sinceMs,
      reconfiguredMs: group.reconfiguredMs,
      deadlineMs: progressDeadlineMs(group),
      rejoinMs: Math.max(deadlines.online, progressDeadlineMs(group)),
      stretch: starvationMonitor.stretchIn(Math.max(sinceMs, observer.history[0]?.atMs ?? 0), Date.now()),
      replicasNeeded: Math.max(
        ...replicas.flatMap(({ settings }) =>
          settings.map((replicaSettings) => replicasNeeded(replicaSettings, replicas.length)),
        ),
      ),
      flows:
        servedSinceMs === Infinity
          ? []
          : activities.flatMap((activity) => topicFlowsSince(activity, others, servedSinceMs)),
    },
    // Check consumer offsets only with elected masters. With fixed roles, consumers also read from slaves, which give
    // no guarantee about offsets.
    offsets:
      roles === 'elected' ? activities.flatMap(({ offsets }) => offsets).filter((row) => row.brokerName === name) : [],
  };
}

export function existingLogFolders({ logFolders, dledgerFolder }: WatchedServer): string[] {
  return logFolders.concat(dledgerFolder ?? []).filter(existsSync);
}
