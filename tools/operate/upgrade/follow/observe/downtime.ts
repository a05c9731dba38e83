import { t } from '../../../../base/text/language.ts';
import { type BrokerGroup, groupOf } from '../../../../model/cluster/groups.ts';
import {
  isSettingEnabled,
  isResponding,
  runsInControllerMode,
  type Snapshot,
  hasWritePermission,
} from '../../../../model/cluster/snapshot.ts';
import { replicasNeeded } from '../../../../lab/upgrade/script/synchronous-replication.ts';
import { durationRangeText } from '../../runbook/manual-duration.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { type StoredStep, isStopStep, forbidsWrites } from './expected-state.ts';

/**
 * Describes the downtime that a step is about to cause. It is derived from the running brokers, because roles and
 * settings can differ from those in the rehearsal.
 * @param servers the servers on which the step still has to be run
 */
export function downtimeNotices(
  runbook: StepsFile,
  step: StoredStep,
  servers: readonly string[],
  now: Snapshot,
): string[] {
  if (!isStopStep(step) && !forbidsWrites(step) && step.outages === undefined) return [];
  const groups = new Set(runbook.servers.flatMap(({ name, group }) => (servers.includes(name) ? (group ?? []) : [])));
  return [...groups].flatMap((name) => {
    const group = groupOf(now, name);
    const left = group.replicas.filter((replica) => isResponding(replica) && !servers.includes(replica.name)).length;
    const writes = writesAfter(step, group, servers, left);
    const planned = step.outages?.find((outage) => outage.group === name);
    const until =
      planned === undefined
        ? ''
        : t` They resume with step ${planned.resumes}. Expect ${durationRangeText(planned.seconds)}.`;
    const notices = [
      writes === 'stop' && t`Downtime begins: writes to ${name} stop with step ${step.number}.${until}`,
      writes === 'pause' &&
        t`Downtime begins: writes to ${name} pause with step ${step.number}, until another replica has taken over.`,
      isStopStep(step) && left === 0 && t`Reads from ${name} stop with step ${step.number}.`,
    ];
    return notices.filter((notice) => notice !== false);
  });
}

/**
 * Returns what a step does to a group's writes: they stop, pause for a failover, or are unchanged.
 * @param left the number of replicas that keep running
 */
function writesAfter(
  step: StoredStep,
  { master, replicas }: BrokerGroup,
  servers: readonly string[],
  left: number,
): 'stop' | 'pause' | 'unchanged' {
  if (master === undefined || !isResponding(master) || hasWritePermission(master) === false) return 'unchanged';
  if (!isStopStep(step)) return 'stop';
  const release = master.release?.startsWith('4.') ? 'old' : 'new';
  if (left < replicasNeeded(Object.fromEntries(master.settings ?? []), { release }, replicas.length)) return 'stop';
  if (!servers.includes(master.name)) return 'unchanged';
  return runsInControllerMode(master) || isSettingEnabled(master, 'enableDLegerCommitLog') ? 'pause' : 'stop';
}
