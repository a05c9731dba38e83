import { errorText } from '../../../../reference-impl/base/errors.ts';
import { ConditionFailure, NotYet } from '../../../base/errors.ts';
import { t } from '../../../base/text/language.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import { longestDowntimes } from '../../../lab/upgrade/load/load.ts';
import type { MessageCheck } from '../../../lab/upgrade/load/message-check.ts';
import type { WriteGap } from '../../../lab/upgrade/load/write-gaps.ts';
import { type ElectionTrialResult, runElectionTrial } from '../guarantees/election-trial.ts';
import type { UserSite } from '../site/user-site.ts';
import type { RehearsalPhase } from './terminal/progress.ts';
import { isRunning } from '../../../lab/upgrade/site.ts';
import { type UpgradeRun, warmUpMessageCount } from '../../../lab/upgrade/upgrade-run.ts';

export interface RollbackResult {
  readonly ms: number;
  /** Why the rollback failed; null if the cluster is back in its original state. */
  readonly failure: string | null;
  /** The longest time without an acknowledgement in any group. Absent if the rollback failed. */
  readonly stoppedMs?: number;
  readonly gaps?: readonly WriteGap[];
  /** The check of the messages sent during both the upgrade and the rollback; null if the rollback failed. */
  readonly messageCheck: MessageCheck | null;
}

export interface RollbackContext {
  readonly userSite: UserSite;
  readonly upgrade: UpgradeRun;
  readonly profile: Profile;
  readonly onProgress: (text: string, phase?: RehearsalPhase) => void;
  readonly signal: AbortSignal;
}

interface OpenTrial {
  /** Starts the brokers that the trial failover has killed. */
  readonly restart: () => Promise<void>;
  /** The groups whose master the controllers can replace. */
  readonly electable: readonly string[];
}

/**
 * Rehearses the rollback of every step. If a trial failover is in progress, it first ends with an election, because a
 * rollback has more to do after a failover.
 */
export async function rehearseRollback(
  context: RollbackContext,
  trial: OpenTrial | null,
): Promise<{ readonly result: RollbackResult; readonly elections?: readonly ElectionTrialResult[] }> {
  const { userSite, upgrade, signal } = context;
  let elections: ElectionTrialResult[] | undefined;
  try {
    elections = trial === null ? [] : await endTrial(context, trial);
    const remaining = userSite.site.groups(false).filter((group) => userSite.site.replicas(group).some(isRunning));
    await upgrade.load.awaitFlow(remaining, warmUpMessageCount);
  } catch (thrown) {
    if (signal.aborted || trial === null) throw thrown;
    const failure = `it could not begin, because the brokers did not recover from the trial failover. --no-failover skips the trial. ${userSite.withUserPaths(errorText(thrown))}`;
    return { result: { ms: 0, failure, messageCheck: null }, elections };
  }
  return { result: await rollBack(context), elections };
}

async function endTrial(
  { upgrade, profile, onProgress }: RollbackContext,
  { restart, electable }: OpenTrial,
): Promise<ElectionTrialResult[]> {
  await restart();
  if (electable.length === 0) return [];
  onProgress(t`trial failover: killing the masters, and waiting for an election`, 'elect');
  // Apache's brokers mix up their epochs if a master is replaced before it has written anything.
  await upgrade.load.awaitFlow(electable, warmUpMessageCount);
  await upgrade.awaitCopiedChanges();
  const elections = await runElectionTrial(upgrade, electable, profile);
  await upgrade.audit();
  return elections;
}

async function rollBack({ userSite, upgrade, onProgress }: RollbackContext): Promise<RollbackResult> {
  const { runner, load } = upgrade;
  const groups = userSite.site.groups(false);
  onProgress('rolling back every step, in reverse order');
  const fromMs = Date.now();
  try {
    await runner.rollBack();
    await load.awaitFlow(groups, warmUpMessageCount);
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) throw thrown;
    return { ms: Date.now() - fromMs, failure: userSite.withUserPaths(thrown.message), messageCheck: null };
  }
  onProgress(t`comparing the messages again after the rollback`, 'last check');
  const untilMs = Date.now();
  const stoppedMs = Math.max(0, ...longestDowntimes(load.attempts, fromMs, untilMs).map(({ ms }) => ms));
  return {
    ms: untilMs - fromMs,
    failure: null,
    stoppedMs,
    gaps: runner.rollbackGaps,
    messageCheck: await load.checkMessages(),
  };
}
