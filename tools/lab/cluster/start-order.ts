import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { isSettingTrue } from '../../base/input/settings-file.ts';
import { until } from '../../base/waiting/until.ts';
import type { Observer } from './observer.ts';
import type { PlannedProcess } from './plan.ts';
import { isConfiguredMaster, roleModeOf } from './cluster-server.ts';

/**
 * Groups processes into the three waves in which they start: controllers and NameServers; then each group's first
 * broker that can be its master; then the other brokers. The members of a DLedger group start
 * together, because none can become leader alone. Other replicas must not start together: the first to register wins
 * the election, and a fixed-role slave that registers before its master finds the master only at its next registration.
 */
export function startWaves<Process extends PlannedProcess>(processes: readonly Process[]): Process[][] {
  const groupOf = ({ servers }: PlannedProcess) => servers[0]!.member?.group.group;
  const mayLead = ({ config }: PlannedProcess) =>
    roleModeOf(config) === 'fixed' ? isConfiguredMaster(config) : !isSettingTrue(config.asyncLearner);
  const isFirst = (process: PlannedProcess) =>
    process === processes.find((planned) => groupOf(planned) === groupOf(process) && mayLead(planned));
  const waves = Object.groupBy(processes, (process) =>
    groupOf(process) === undefined
      ? 0
      : isSettingTrue(process.config.enableDLegerCommitLog) || isFirst(process)
        ? 1
        : 2,
  );
  return [waves[0] ?? [], waves[1] ?? [], waves[2] ?? []];
}

/**
 * Waits until the controllers have elected a master for each of the groups in which a running broker is a candidate.
 * A broker responds before it has a role, so a replica that starts after it could otherwise win the first election.
 *
 * A timeout is not an error, because some clusters are misconfigured on purpose.
 */
export async function awaitFirstMasters(
  observer: Observer,
  groups: readonly string[],
  deadlineMs: number,
): Promise<void> {
  if (observer.running('controller').length === 0) return;
  const candidates = observer.running('broker').filter(({ elected, learner }) => elected && !learner);
  const awaitMaster = (group: string) =>
    until(
      `${group} has a master`,
      () => observer.record(group),
      (record) => Boolean(record?.masterAddress),
      { deadlineMs },
    ).catch(ignoreUnlessLabBug);
  await Promise.all(
    groups.filter((group) => candidates.some((candidate) => candidate.group === group)).map(awaitMaster),
  );
}
