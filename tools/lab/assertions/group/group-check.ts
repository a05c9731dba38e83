import { LogExpiry } from '../replication/log-expiry.ts';
import type { Trial } from '../../trial/trial.ts';
import type { WatchedGroup } from './watched-group.ts';
import { WorkloadCheck } from '../messages/workload-check.ts';
import { logFolder } from '../replication/replica-logs.ts';
import { recoveredAfterMs } from '../messages/outage-times.ts';
import { TimelineCheck } from './timeline-check.ts';

/** The check of the timeline of a trial's group. */
export class GroupCheck extends TimelineCheck {
  constructor(trial: Trial) {
    const messages = trial.with(WorkloadCheck);
    const onAwaited = (subjects: readonly string[]) => {
      trial.cluster.assertNoUnexpectedExit();
      if (messages.isStarted) messages.workload.sendTo(subjects);
    };
    super(() => watchedGroup(trial), { onAwaited });
  }
}

export function watchedGroup(trial: Trial): WatchedGroup {
  const { cluster, group, history, options, replicas, wiped, epochsSinceMs, activities } = trial;
  const servers = cluster.plan.servers.filter((server) => server.role !== 'broker' || replicas.includes(server));
  return {
    name: group,
    roles: options.topology.brokers[0]!.roles,
    observer: cluster.observer,
    history,
    servers: servers.map((server) => ({
      name: server.name,
      process: server.process,
      role: server.role,
      settings: cluster.settingsOverTime(server),
      logFolders: server.role === 'broker' ? [logFolder(trial, server)] : [],
      isWiped: wiped.has(server.name),
    })),
    activities,
    deadlines: options.profile.deadlines,
    failoverMs: trial.isElected && trial.controllers.length === 0 ? undefined : recoveredAfterMs(trial),
    epochsSinceMs,
    permittedSinceMs: trial.permittedSinceMs,
    expiredBelow: trial.with(LogExpiry).expiredBelow,
  };
}
