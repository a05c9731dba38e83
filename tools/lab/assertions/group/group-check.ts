import { labClientOptions } from '../../cluster/client-options.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Target } from '../../targets/target.ts';
import { LogExpiry } from '../replication/log-expiry.ts';
import type { Trial } from '../../trial/trial.ts';
import type { WatchedGroup } from './watched-group.ts';
import { WorkloadCheck } from '../messages/workload-check.ts';
import { logFolder } from '../replication/replica-logs.ts';
import { recoveryTimeLimitMs } from '../messages/outage-times.ts';
import { dledgerFolderOf } from './dledger-folder.ts';
import { TimelineCheck } from './timeline-check.ts';

/** Checks the elections, consumer offsets and progress of a trial's broker group. */
export class GroupTimelineCheck extends TimelineCheck {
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
      address: cluster.addressOf(server),
      state: cluster.process(server.name).state,
      isPowerless: cluster.faults.has(server, 'power-loss'),
      targets: targetsOf(trial, server),
      settings: cluster.settingsOverTime(server),
      logFolders: server.role === 'broker' ? [logFolder(trial, server)] : [],
      dledgerFolder: dledgerFolderOf(cluster.configOf(server), String(cluster.configOf(server).storePathRootDir)),
      isWiped: wiped.has(server.name),
    })),
    brokenLinks: cluster.links.filter(({ fault }) => fault !== 'none'),
    isOnlyGroup: options.topology.brokers.length === 1,
    traffic: trial.hasTraffic ? trial.traffic : null,
    activities,
    clientOptions: (release) => labClientOptions(cluster, [], release),
    observe: trial.observe,
    deadlines: options.profile.deadlines,
    failoverMs: trial.isElected && trial.controllers.length === 0 ? undefined : recoveryTimeLimitMs(trial),
    epochsSinceMs,
    permittedSinceMs: trial.permittedSinceMs,
    reconfiguredMs: cluster.reconfiguredMs,
    expiredBelow: trial.with(LogExpiry).expiredBelow,
  };
}

/**
 * Returns the targets that a server runs during the trial: its initial target, if it starts on an earlier release, and
 * its planned one.
 */
function targetsOf({ options }: Trial, { target }: PlannedServer): Target[] {
  const { beginsOn = null } = options;
  return beginsOn !== null && target.release === 'new' ? [beginsOn, target] : [target];
}
