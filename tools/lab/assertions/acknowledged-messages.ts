import {
  checkHistory,
  type CheckResult,
  type LossWindow,
  replicationLagMs,
  tailBefore,
  whileAway,
} from '../check/checker.ts';
import type { Attempt } from '../check/ledger.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { assertNone } from '../run/violations.ts';
import type { Trial } from '../trial/trial.ts';
import { storedAt } from './masters.ts';
import { messageEvidence } from './message-evidence.ts';
import { reportLostMasters } from './lost-masters.ts';
import { unprotectedTimes } from './unprotected-times.ts';
import { withLossContext } from './when-lost.ts';

/**
 * Every acknowledged message was delivered and is on every replica in sync, once, in its place and in order.
 * @param mayLose when the settings left messages without protection: those may be gone
 */
export async function areKept(trial: Trial, mayLose: readonly LossWindow[] = []): Promise<void> {
  const { traffic } = trial;
  await traffic.stopProducing();
  const mayMiss = mayLose.length > 0;
  const undelivered = mayMiss
    ? undefined
    : await traffic.delivers({ unlessLost: true }).catch((thrown: unknown) => thrown);
  const { lost, text, violations } = await checkAll(trial, mayLose);
  trial.observe('ledger', traffic.acknowledged, text);
  reportLostMasters(trial, lost);
  // What is lost is not delivered either, and that it is lost is the worse news.
  assertNone(violations, trial.options.evidenceFolder);
  if (undelivered !== undefined) throw undelivered;
}

/** The same, as far as the settings of the group promise it. */
export async function areKeptAsSet(trial: Trial): Promise<void> {
  await areKept(trial, unprotectedTimes(trial));
}

/** Counts what is lost; anything acknowledged earlier than just before the kill, or after it, must be readable. */
export async function areLostAtTheTailOnly(trial: Trial): Promise<void> {
  const { doneMs } = trial.faults.lostMaster;
  if (trial.traffic.firstAcknowledgedMs > doneMs - replicationLagMs)
    throw new Inconclusive('No message was acknowledged early enough before the kill to be safe.');
  await countLost(trial, tailBefore(doneMs));
}

/**
 * Counts what is lost, for an operator allowed it: only those may be missing from the present master that were acknowledged while it was
 * away, under its fault, and before the master of that time was killed.
 */
export async function areLostWhileAway(trial: Trial): Promise<void> {
  const { hitSlave, lostMaster } = trial.faults;
  const lost = await countLost(trial, whileAway((hitSlave ?? lostMaster).atMs, lostMaster.doneMs));
  if (lost === 0)
    throw new ConditionFailure(
      'Some messages should have been lost, but none was: the elected replica had all of them.',
    );
}

async function countLost(trial: Trial, mayLose: LossWindow): Promise<number> {
  const { lost, text, violations } = await checkAll(trial, [mayLose]);
  trial.observe('lost', lost.length, `${lost.length} acknowledged messages lost as documented. ${text}`);
  assertNone(violations, trial.options.evidenceFolder);
  return lost.length;
}

/** Stops the traffic and compares what was acknowledged with what is there. */
async function checkAll(
  trial: Trial,
  mayLose: readonly LossWindow[],
): Promise<CheckResult & { readonly text: string }> {
  const evidence = await messageEvidence(trial, mayLose);
  const { lost, violations } = checkHistory(evidence);
  const storedBy = (attempt: Attempt) =>
    trial.replicas.find(({ ports }) => ports[0].listens === storedAt(attempt))?.name;
  const explained = withLossContext(violations, lost, trial.cluster.observer.history, storedBy);
  return { lost, violations: explained, text: trial.traffic.summary(evidence.readable) };
}
