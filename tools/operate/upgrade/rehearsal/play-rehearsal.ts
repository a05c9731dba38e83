import { t } from '../../../base/text/language.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import { lostCount, type MessageCheck } from '../../../lab/upgrade/load/message-check.ts';
import type { PlanResult } from '../../../lab/upgrade/run/plan-result.ts';
import type { UpgradeRun } from '../../../lab/upgrade/upgrade-run.ts';
import { electableGroups } from '../guarantees/election-trial.ts';
import { runFailoverTrial, synchronousGroups, type FailoverTrialResults } from '../guarantees/failover-trial.ts';
import { compareOriginalLog, type OriginalLogComparison } from '../stores/original-log.ts';
import { awaitPendingOutcome, type PendingMessageOutcome } from '../stores/pending-outcome.ts';
import type { copyUserStores } from '../stores/user-stores.ts';
import { rehearseRollback, type RollbackContext, type RollbackResult } from './rollback.ts';
import type { InitialMasters, ScriptStep } from '../../../lab/upgrade/script/script-step.ts';

export interface ScriptResult {
  readonly script: readonly ScriptStep[];
  /** The master of each group before the upgrade. */
  readonly masters: InitialMasters;
  readonly run: PlanResult;
  readonly messageCheck: MessageCheck | null;
  readonly ownLogs: readonly OriginalLogComparison[];
  /** What became of the messages that were pending in the user's stores, with one entry for each group that had any. */
  readonly pending: readonly PendingMessageOutcome[];
  /** Null if no trial failover was requested, or the upgrade did not complete. */
  readonly failover: FailoverTrialResults | null;
  /** Null if no rollback was requested, or none was possible. */
  readonly wayBack: RollbackResult | null;
}

export interface PlayedRehearsal {
  readonly result: ScriptResult;
  readonly upgrade: UpgradeRun;
}

/** The script of a rehearsal: the plan, the check of its messages, a trial failover, and the rollback. */
export async function playRehearsal(
  context: RollbackContext & { readonly wayBack?: boolean; readonly failover?: boolean },
  userStores: Awaited<ReturnType<typeof copyUserStores>>,
): Promise<PlayedRehearsal> {
  const { upgrade, userSite, profile, onProgress, wayBack = false, failover = false } = context;
  const { site, runner, load } = upgrade;
  const synchronous = synchronousGroups(site);
  const executed = resultIn(userSite.withUserPaths, await runner.run());
  const checked = executed.outcome === 'completed' || executed.outcome === 'stopped';
  onProgress(t`comparing acknowledged messages with stored messages`, 'check');
  const isUpgraded = executed.outcome === 'completed' && executed.harms.length === 0;
  if (isUpgraded) await upgrade.audit();
  const goesBack = wayBack && isUpgraded && runner.noReturn === null;
  const messageCheck = checked ? withAuditFindings(await load.checkMessages(goesBack), context) : null;
  await load.off();

  const { logs, pending: pendingGroups } = checked ? userStores : { logs: [], pending: [] };
  const ownLogs = await Promise.all(logs.map((log) => compareOriginalLog(log, site)));
  if (pendingGroups.length > 0) onProgress('searching for the messages that were pending in your stores');
  const deadline = { deadlineMs: profile.deadlines.online };
  const pending = await Promise.all(pendingGroups.map((group) => awaitPendingOutcome(group, site, deadline)));

  const triesFailover = failover && isUpgraded;
  const electable = electableGroups(site);
  if (triesFailover) onProgress(t`trial failover: freezing the slaves, then killing the masters`, 'kill');
  const killed = triesFailover ? await runFailoverTrial(site, load, synchronous, profile) : null;

  const hasAll = lostCount(messageCheck) === 0 && !messageCheck?.violations.some(isLoss);
  const trial = killed && { restart: killed.restart, electable };
  const back = goesBack && hasAll ? await rehearseRollback(context, trial) : null;
  const result = {
    script: runner.script,
    masters: runner.masters,
    run: executed,
    messageCheck,
    ownLogs,
    pending,
    failover: killed && { ...killed.trial, elections: back?.elections },
    wayBack: back?.result ?? null,
  };
  return { result, upgrade };
}

function withAuditFindings(messageCheck: MessageCheck, { upgrade, userSite }: RollbackContext): MessageCheck {
  const found = upgrade.found.map(({ check, rows, text }) => ({ check, rows, text: userSite.withUserPaths(text) }));
  return { ...messageCheck, violations: [...messageCheck.violations, ...found] };
}

function resultIn(withUserPaths: (text: string) => string, run: PlanResult): PlanResult {
  const steps = run.steps.map((result) => ({
    ...result,
    reason: result.reason === null ? null : withUserPaths(result.reason),
    seen: result.seen.map(withUserPaths),
  }));
  return { ...run, steps };
}
