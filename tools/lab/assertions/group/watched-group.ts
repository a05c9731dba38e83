import { existsSync } from 'node:fs';
import type { Release } from '../../../../reference-impl/base/release.ts';
import type { BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { until } from '../../../base/waiting/until.ts';
import type { LabProcess } from '../../machine/processes.ts';
import type { Target } from '../../targets/target.ts';
import type { Traffic } from '../../traffic/traffic.ts';
import type { Observe } from '../../trial/trial.ts';
import { type Activity, flowsOf } from '../../traffic/activity.ts';
import type { HistoryRecorder } from '../../run/history-recorder.ts';
import type { Observer } from '../../cluster/observer.ts';
import type { Profile } from '../../settings/profile.ts';
import { type Settings, isOn } from '../../../base/input/settings-file.ts';
import { faultFreePeriods } from '../../judge/history/fault-free-periods.ts';
import type { TimelineServer } from '../../judge/history/steady-periods.ts';
import { allowsUncleanElections, replicasNeeded } from '../../judge/quorum.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import type { TimelineReading } from '../../judge/history/timeline-reading.ts';

const readWrite = 6;

export interface WatchedServer extends Pick<TimelineServer, 'name' | 'process' | 'role'> {
  /** The announced `host:port`. */
  readonly address: string;
  readonly state: LabProcess['state'];
  /** Its host has lost power, and so has closed no connection. */
  readonly isPowerless?: boolean;
  /** Every target that it runs at some time, before or after an upgrade. */
  readonly targets: readonly Target[];
  /** Those of its file, and then those after each change at run time. */
  readonly settings: readonly Settings[];
  /** Where a broker keeps its commit log. */
  readonly logFolders: readonly string[];
  /** In DLedger mode, the log continues there. */
  readonly dledgerFolder?: string;
  /** The lab has deleted its data. */
  readonly isWiped?: boolean;
}

/**
 * A running broker group, as the checks that all runners share need it. It describes one moment, so create it for each
 * check.
 */
export interface WatchedGroup {
  readonly name: string;
  readonly roles: TimelineReading['roles'];
  readonly observer: Observer;
  readonly history: HistoryRecorder;
  /** Its replicas, and every NameServer and controller. */
  readonly servers: readonly WatchedServer[];
  /** The links that have a fault, each from the server that connects. */
  readonly brokenLinks: readonly { readonly from: string; readonly to: string }[];
  /** Whether the cluster has no other broker group. */
  readonly isOnlyGroup: boolean;
  /** The ordinary producers and consumers, if they have started. */
  readonly traffic: Pick<Traffic, 'topic' | 'ledger' | 'queueLocks'> | null;
  readonly activities: readonly Activity[];
  readonly clientOptions: (release: Release) => BaseClientOptions;
  readonly observe: Observe;
  readonly deadlines: Profile['deadlines'];
  /** How long its settings let a failover take, if that is known. */
  readonly failoverMs?: number;
  /** When its controllers last lost all their data. */
  readonly epochsSinceMs?: number;
  /** Before this time, an operator withheld a permission from its clients. */
  readonly permittedSinceMs?: number;
  /** Its brokers may have deleted the log files below this offset. */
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

/** @param sinceMs the time from which the group owes progress. With null, only its elections and epochs are judged. */
export function timelineOf(group: WatchedGroup, sinceMs: number | null): Omit<TimelineReading, 'atMs'> {
  const { name, roles, observer, servers, epochsSinceMs = 0 } = group;
  return {
    type: 'timeline',
    group: name,
    roles,
    events: [...observer.history],
    servers: servers.map(timelineServer),
    epochsSinceMs,
    allowsUnclean: allowsUncleanElections(servers.flatMap(({ settings }) => settings)),
    // Controllers that lost their data never elect a master of this group again.
    ...(sinceMs !== null && epochsSinceMs === 0 && trafficOf(group, sinceMs)),
  };
}

export function timelineServer({
  name,
  process,
  role,
  settings: [serverSettings = {}],
  isWiped = false,
}: WatchedServer): TimelineServer {
  const isFixedMaster =
    role === 'broker' && !isOn(serverSettings.enableControllerMode) && serverSettings.brokerRole !== 'SLAVE';
  return { name, process, role, isFixedMaster, isUnreliable: isWiped || isOn(serverSettings.asyncLearner) };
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
      deadlineMs: progressDeadlineMs(group),
      rejoinMs: Math.max(deadlines.online, progressDeadlineMs(group)),
      stretch: starvation.stretchIn(Math.max(sinceMs, observer.history[0]?.atMs ?? 0), Date.now()),
      replicasNeeded: Math.max(
        ...replicas.flatMap(({ settings }) =>
          settings.map((replicaSettings) => replicasNeeded(replicaSettings, replicas.length)),
        ),
      ),
      flows:
        servedSinceMs === Infinity ? [] : activities.flatMap((activity) => flowsOf(activity, others, servedSinceMs)),
    },
    // With fixed roles, consumers also read from slaves, which promise them no offset.
    offsets:
      roles === 'elected' ? activities.flatMap(({ offsets }) => offsets).filter((row) => row.brokerName === name) : [],
  };
}

export function existingLogFolders({ logFolders, dledgerFolder }: WatchedServer): string[] {
  return logFolders.concat(dledgerFolder ?? []).filter(existsSync);
}
