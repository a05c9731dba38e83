import { ConditionFailure } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import { awaitCondition } from '../../../lab/upgrade/conditions/await-condition.ts';
import { awaitGroupMaster, isRunning, processOf, type Site } from '../../../lab/upgrade/site.ts';
import { TimelineCheck } from '../../../lab/assertions/group/timeline-check.ts';
import type { UpgradeRun } from '../../../lab/upgrade/upgrade-run.ts';

/** The result of letting the controllers replace a killed master. These fields appear in the JSON output. */
export interface ElectionTrialResult {
  readonly group: string;
  /**
   * The time from killing the master to the next acknowledgement; null if the new master acknowledged nothing while the
   * old master was down.
   */
  readonly stoppedMs: number | null;
}

/** Returns the running groups whose master the controllers can replace. */
export function electableGroups({ brokers }: Site): string[] {
  const electable = brokers.filter((member) => {
    const { config } = member.prepared;
    return isRunning(member) && roleModeOf(config) === 'elected' && !isSettingTrue(config.asyncLearner);
  });
  const groups = Map.groupBy(electable, ({ group }) => group!);
  return [...groups].flatMap(([group, replicas]) => (replicas.length > 1 ? group : []));
}

/**
 * Kills the master of each group, waits for its successor, and restarts it as a slave. The logs are equal at the kill,
 * so even an asynchronous group must keep every message. Throws `ConditionFailure` if a group does not recover.
 */
export async function runElectionTrial(
  upgrade: UpgradeRun,
  groups: readonly string[],
  profile: Profile,
): Promise<ElectionTrialResult[]> {
  const { site, load } = upgrade;
  const { deadlines } = profile;
  await load.off();
  await awaitCondition('aligned', site, groups, profile);
  const masters = await Promise.all(
    groups.map((group) => awaitGroupMaster(site, group, { deadlineMs: deadlines.online })),
  );
  const earlier = load.attempts.length;
  const killedMs = Date.now();
  await Promise.all(masters.map((master) => processOf(master).kill()));
  await load.on();
  const checks = groups.map((group) => new TimelineCheck(upgrade.trialOf(group), killedMs));
  await assertProgress(checks);
  for (const group of groups)
    await until(
      `another replica of ${group} is master`,
      () => site.servingMaster(group),
      (now) => !masters.includes(now),
      { deadlineMs: deadlines.switch },
    );
  const measure = () =>
    groups.map((group) => {
      const first = load.attempts
        .slice(earlier)
        .find(({ brokerName, outcome }) => brokerName === group && outcome === 'SEND_OK');
      return { group, stoppedMs: first === undefined ? null : first.answeredMs - killedMs };
    });
  const elections = await until(
    'the new masters acknowledge messages',
    measure,
    (all) => all.every(({ stoppedMs }) => stoppedMs !== null),
    { deadlineMs: deadlines.quiet },
  ).catch((thrown: unknown) => {
    // If writes do not resume, report that as the result instead of failing: settings that require two copies stop the
    // writes of a group with two replicas.
    if (thrown instanceof ConditionFailure) return measure();
    throw thrown;
  });
  await load.off();
  await Promise.all(masters.map((master) => processOf(master).start()));
  await Promise.all(masters.map((master) => processOf(master).waitReady(deadlines.ready)));
  await assertProgress(checks);
  for (const condition of ['online', 'aligned'] as const) await awaitCondition(condition, site, groups, profile);
  return elections;
}

async function assertProgress(checks: readonly TimelineCheck[]): Promise<void> {
  await Promise.all(checks.map((check) => check.outlastFaults()));
  const [violation] = checks.flatMap((check) => check.timeline());
  if (violation !== undefined) throw new ConditionFailure(violation.summary ?? violation.text);
}
