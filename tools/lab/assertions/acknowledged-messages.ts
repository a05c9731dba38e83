import { type LossWindow, replicationLagMs, tailBefore, whileAway } from '../check/checker.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { assertNone } from '../run/violations.ts';
import type { Trial } from '../trial/trial.ts';
import { LedgerCheck } from './ledger-check.ts';
import { unprotectedTimes } from './loss-windows.ts';
import { reportLostMasters } from './lost-masters.ts';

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
  const { lost, text, violations, overload } = await trial.with(LedgerCheck).checkAll(mayLose);
  trial.observe('ledger', traffic.acknowledged, text);
  reportLostMasters(trial, lost);
  // What is lost is not delivered either, and that it is lost is the worse news.
  assertNone(violations, trial.options.evidenceFolder, overload);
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
  const { lost, text, violations, overload } = await trial.with(LedgerCheck).checkAll([mayLose]);
  trial.observe('lost', lost.length, `${lost.length} acknowledged messages lost as documented. ${text}`);
  assertNone(violations, trial.options.evidenceFolder, overload);
  return lost.length;
}
