import { failureDetails, ignoreUnlessLabBug } from '../../../base/errors.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { LedgerCheck } from '../../assertions/messages/ledger-check.ts';
import { newestMaster } from '../../assertions/messages/master-read.ts';
import { lossAllowedBySettings } from '../../assertions/messages/message-evidence.ts';
import { OutageMeter } from '../../assertions/messages/outage-meter.ts';
import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { recoverGroup } from './heal-everything.ts';

export const failoverCheckStep = 'the group recovers, and its lost topics and messages are counted';

/** The name of the observation that records how many of the workload's topics the master lacks. */
export const lostTopicsObservationName = 'lost topics';

const isTimeout = (thrown: unknown) => failureDetails(thrown).kind === 'timeout';

/**
 * Clears all faults, and checks the topics and the messages of the producers that measure outages. The producers are
 * then restarted for the next failover.
 */
export async function checkFailover(trial: Trial): Promise<void> {
  try {
    await recoverGroup(trial);
  } catch (thrown) {
    // A group that has lost its topics may never recover. Check for lost topics first, so that their loss is reported
    // instead of the timeout.
    if (isTimeout(thrown)) await assertTopicsKept(trial);
    throw thrown;
  }
  await assertTopicsKept(trial);
  await trial.traffic.awaitAcknowledged();
  await trial.traffic.stopProducing();
  const { violations, overload } = await trial.with(LedgerCheck).checkServed(lossAllowedBySettings);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  await trial.traffic.startProducing();
  await trial.traffic.awaitAcknowledged();
}

/**
 * Awaits an operation that waits for the broker group. A timeout skips the scenario's remaining steps, so this function
 * then measures the outage and counts the lost topics itself, if the scenario runs the necessary traffic.
 */
export async function measureOutageOnTimeout(trial: Trial, operation: Promise<void>): Promise<void> {
  try {
    await operation;
  } catch (thrown) {
    const meter = trial.with(OutageMeter);
    if (isTimeout(thrown) && meter.isStarted && trial.with(WorkloadCheck).isStarted) {
      await meter.measure().catch(ignoreUnlessLabBug);
      await assertTopicsKept(trial);
    }
    throw thrown;
  }
}

/**
 * Asserts that the master has all topics of the workload, and records how many it lacks. If no master responds, nothing
 * is recorded, and the number stays unknown.
 */
async function assertTopicsKept(trial: Trial): Promise<void> {
  const master = await newestMaster(trial).catch(ignoreUnlessLabBug);
  const present = master && (await trial.operator.topicConfigs(master.address).catch(ignoreUnlessLabBug));
  if (master === null || present === null) return;
  const lost = trial.with(WorkloadCheck).workload.topics.filter((topic) => !(topic in present));
  const text = `${master.name} lacks ${countWithNoun(lost.length, 'topic')} of the workload`;
  trial.observe(lostTopicsObservationName, lost.length, text);
  if (lost.length > 0)
    assertNoViolations(
      [{ check: 'replica-topics', text, rows: lost.map((topic) => ({ topic })) }],
      trial.options.evidenceFolder,
    );
}
