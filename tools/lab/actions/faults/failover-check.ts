import { failureDetails, ignoreUnlessLabBug } from '../../../base/errors.ts';
import { counted } from '../../../base/text/units.ts';
import { LedgerCheck } from '../../assertions/messages/ledger-check.ts';
import { newestMaster } from '../../assertions/messages/master-read.ts';
import { bySettings } from '../../assertions/messages/message-evidence.ts';
import { OutageMeter } from '../../assertions/messages/outage-meter.ts';
import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { recoverGroup } from './heal-everything.ts';

export const failoverCheckStep = 'the group recovers, and its lost topics and messages are counted';

/** The observation with the number of the workload's topics that the master lacks. */
export const lostTopicsNote = 'lost topics';

const isTimeout = (thrown: unknown) => failureDetails(thrown).kind === 'timeout';

/**
 * Clears all faults, and checks the messages of the producers that measure outages. They then continue, for the next
 * failover.
 */
export async function checkFailover(trial: Trial): Promise<void> {
  try {
    await recoverGroup(trial);
  } catch (thrown) {
    // A group without its topics may not recover, so their loss is reported instead of that timeout.
    if (isTimeout(thrown)) await assertTopicsKept(trial);
    throw thrown;
  }
  await assertTopicsKept(trial);
  await trial.traffic.awaitAcknowledged();
  await trial.traffic.stopProducing();
  const { violations, overload } = await trial.with(LedgerCheck).checkServed(bySettings);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  await trial.traffic.startProducing();
  await trial.traffic.awaitAcknowledged();
}

/**
 * Awaits an operation that waits for the group. If that times out, the following steps are skipped, so this function
 * measures the outage and counts the lost topics of a scenario that has the traffic for it.
 */
export async function measureOnTimeout(trial: Trial, operation: Promise<void>): Promise<void> {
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

/** Notes nothing if no master responds, which leaves the number of lost topics unknown. */
async function assertTopicsKept(trial: Trial): Promise<void> {
  const master = await newestMaster(trial).catch(ignoreUnlessLabBug);
  const present = master && (await trial.operator.topicConfigs(master.address).catch(ignoreUnlessLabBug));
  if (master === null || present === null) return;
  const lost = trial.with(WorkloadCheck).workload.topics.filter((topic) => !(topic in present));
  const text = `${master.name} lacks ${counted(lost.length, 'topic')} of the workload`;
  trial.observe(lostTopicsNote, lost.length, text);
  if (lost.length > 0)
    assertNoViolations(
      [{ check: 'replica-topics', text, rows: lost.map((topic) => ({ topic })) }],
      trial.options.evidenceFolder,
    );
}
