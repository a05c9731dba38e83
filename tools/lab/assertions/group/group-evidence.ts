import { existsSync } from 'node:fs';
import type { Release } from '../../../../reference-impl/base/release.ts';
import type { Trial } from '../../trial/trial.ts';
import { topicFlowsSince } from '../../traffic/activity.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { faultFreePeriods } from '../../judge/history/fault-free-periods.ts';
import type { TimelineServer } from '../../judge/history/steady-periods.ts';
import { allowsUncleanElections, replicasNeeded } from '../../judge/quorum.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import type { TimelineReading } from '../../judge/history/timeline-reading.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import { recoveryTimeLimitMs } from '../messages/outage-times.ts';

const readWrite = 6;

/** The newest release whose clients every broker accepts. With ACLs, release 4 refuses the signatures of newer ones. */
export function clientReleaseOf(group: Trial): Release {
  const targets = group.replicas.flatMap((replica) => replica.targets);
  return targets.some(({ release }) => release === 'old') ? 'old' : 'new';
}

/** Whether all started brokers are now running, listed and connected to each other. */
export function isFaultFree(group: Trial): boolean {
  const names = new Set(group.replicas.map(({ name }) => name));
  return faultFreePeriods(group.observer.history, names).at(-1)?.untilMs === Infinity;
}

export async function logEndOf({ group: name, mode: roles, observer }: Trial, replica: string): Promise<number> {
  if (roles === 'elected') return (await observer.epochs(replica)).maxOffset;
  const { address } = observer.members(name).find((member) => member.name === replica)!;
  return Number((await observer.operator.brokerRuntimeInfo(address)).commitLogMaxOffset);
}

export function progressDeadlineMs(trial: Trial): number {
  const canFailOver = !trial.isElected || trial.controllers.length > 0;
  return Math.max(trial.deadlines.switch, canFailOver ? recoveryTimeLimitMs(trial) : 0);
}

/**
 * Builds the group's timeline for the judge.
 * @param sinceMs the time from which the group must make progress. With null, only its elections and epochs are judged.
 */
export function timelineOf(group: Trial, sinceMs: number | null): Omit<TimelineReading, 'atMs'> {
  const { group: name, mode: roles, observer, servers, epochsSinceMs } = group;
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
  isWiped,
}: ClusterServer): TimelineServer {
  const isFixedMaster =
    role === 'broker' && !isSettingTrue(serverSettings.enableControllerMode) && serverSettings.brokerRole !== 'SLAVE';
  return { name, process, role, isFixedMaster, isUnreliable: isWiped || isSettingTrue(serverSettings.asyncLearner) };
}

function trafficOf(group: Trial, sinceMs: number): Pick<TimelineReading, 'progress' | 'offsets'> {
  const { group: name, mode: roles, observer, activities, deadlines } = group;
  const replicas = group.replicas;
  const others = new Set(
    observer.history.flatMap((event) => (event.kind === 'route' && event.group !== name ? event.group : [])),
  );
  const isRestricted = replicas.some(({ settings }) =>
    settings.some(({ brokerPermission = readWrite }) => Number(brokerPermission) < readWrite),
  );
  const servedSinceMs = isRestricted ? Infinity : Math.max(sinceMs, group.permittedSinceMs);
  return {
    progress: {
      sinceMs,
      reconfiguredMs: group.cluster.reconfiguredMs,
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
      roles === 'elected' && !group.isCopyRefused
        ? activities.flatMap(({ offsets }) => offsets).filter((row) => row.brokerName === name)
        : [],
  };
}

export function existingLogFolders({ logFolders }: ClusterServer): string[] {
  return logFolders.filter(existsSync);
}
