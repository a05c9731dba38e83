import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { LossAllowances, replicationLagMs } from '../../judge/allowance.ts';
import { LedgerCheck } from './ledger-check.ts';
import { reportMasterFailureCosts } from '../roles/lost-masters.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';
import { groupEvidence, noLossAllowed } from './message-evidence.ts';
import { WorkloadCheck } from './workload-check.ts';
import { awaitAllThenThrow } from '../../../base/waiting/all-ended.ts';

/**
 * Asserts that no kind of traffic has lost a message.
 * @param isLastStep if false, the workload continues afterwards. Other traffic cannot continue after its check, and so
 * is left to its own steps and the final audit.
 */
export async function assertNothingLost(trial: Trial, tolerance: LossTolerance, isLastStep: boolean): Promise<void> {
  const workload = trial.with(WorkloadCheck);
  const others = trial.uncheckedSources.filter((source) => source !== workload);
  const hasOwnTraffic = trial.hasTraffic || workload.isStarted;
  // Without any traffic, this throws the error that names the missing step.
  if (trial.hasTraffic || (!workload.isStarted && others.length === 0)) await assertMessagesKept(trial, tolerance);
  if (workload.isStarted) await workload.assertAllKept(tolerance, !isLastStep);
  if (hasOwnTraffic && !isLastStep) return;
  // If the tolerance is that of the settings, pass none: each source then decides for itself which of its responses a
  // failover may undo.
  const stricter = tolerance.of === 'settings' ? undefined : tolerance;
  const violations = await awaitAllThenThrow(others.map((source) => source.checkRemaining(true, stricter)));
  assertNoViolations(violations.flat(), trial.options.evidenceFolder);
}

/**
 * Asserts that every acknowledged message of the trial's producers was delivered and is on every in-sync replica, once,
 * at its offset and in order.
 */
export async function assertMessagesKept(trial: Trial, tolerance = noLossAllowed): Promise<void> {
  const { traffic } = trial;
  await traffic.stopProducing();
  const mayMiss = new LossAllowances(groupEvidence(trial, tolerance)).periods.length > 0;
  const stoppedMs = Date.now();
  const undelivered = mayMiss
    ? undefined
    : await traffic.awaitDelivered({ unlessLost: true }).catch((thrown: unknown) => thrown);
  const deliveredUntilMs = mayMiss || undelivered !== undefined ? undefined : stoppedMs;
  const { lost, text, violations, overload } = await trial.with(LedgerCheck).checkAll(tolerance, deliveredUntilMs);
  trial.observe('ledger', traffic.acknowledged, text);
  reportMasterFailureCosts(trial, lost);
  // Report a loss first: a lost message is also undelivered, and the loss is the cause.
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  if (undelivered !== undefined) throw undelivered;
}

/**
 * Asserts that only the first master loses messages. Later masters must lose nothing, even if the settings would allow
 * it.
 */
export async function assertOnlyFirstMasterLoses(trial: Trial): Promise<void> {
  await assertMessagesKept(trial, { of: 'first-master' });
}

/** Counts the lost messages, and asserts that all were acknowledged just before the kill. */
export async function assertOnlyTailLost(trial: Trial): Promise<void> {
  const { doneMs } = trial.faults.lostMaster;
  if (trial.traffic.firstAcknowledgedMs > doneMs - replicationLagMs)
    throw new Inconclusive('No message was acknowledged early enough before the kill to be safe.');
  await countLost(trial);
}

/**
 * Counts the messages lost in an unclean election. Asserts that some were, and that all were acknowledged between the
 * new master's fault and the old master's kill.
 */
export async function assertOnlyUnreplicatedLost(trial: Trial): Promise<void> {
  const { lastSlaveFault, lostMaster } = trial.faults;
  const lost = await countLost(trial, (lastSlaveFault ?? lostMaster).atMs);
  if (lost === 0)
    throw new ConditionFailure(
      'Some messages should have been lost, but none was: the elected replica had all of them.',
    );
}

async function countLost(trial: Trial, awayMs?: number): Promise<number> {
  const tolerance: LossTolerance = {
    of: 'tail',
    awayMs,
    untilMs: trial.faults.lostMaster.doneMs,
    event: trial.isElected ? 'failover' : 'crash',
    broker: trial.faults.lostMaster.server.name,
  };
  const { lost, text, violations, overload } = await trial.with(LedgerCheck).checkAll(tolerance);
  trial.observe('lost', lost.length, `${lost.length} acknowledged messages lost as documented. ${text}`);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  return lost.length;
}
