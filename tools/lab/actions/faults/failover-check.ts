import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { counted } from '../../../base/text/units.ts';
import { LedgerCheck } from '../../assertions/messages/ledger-check.ts';
import { newestMaster } from '../../assertions/messages/master-read.ts';
import { groupEvidence, readUntilComplete } from '../../assertions/messages/message-evidence.ts';
import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { healEverything } from './heal-everything.ts';

export const failoverCheckStep = 'the group recovers, and its lost topics and messages are counted';

/** The observation with the number of the workload's topics that the master lacks. */
export const lostTopicsNote = 'lost topics';

/** Clears all faults, and checks the messages of the producers that measure outages. They then continue, for the next failover. */
export async function checkFailover(trial: Trial): Promise<void> {
  try {
    await healEverything(trial);
  } finally {
    // A group without its topics does not recover.
    await countLostTopics(trial).catch(ignoreUnlessLabBug);
  }
  await trial.traffic.stopProducing();
  const ledger = trial.with(LedgerCheck);
  const reading = await readUntilComplete(trial, () => groupEvidence(trial), ledger.settled);
  assertNoViolations(ledger.evaluate(reading).violations, trial.options.evidenceFolder, reading.overload);
  await trial.traffic.startProducing();
  await trial.traffic.awaitAcknowledged();
}

async function countLostTopics(trial: Trial): Promise<void> {
  const { name, address } = await newestMaster(trial);
  const present = await trial.operator.topicConfigs(address);
  const { length } = trial.with(WorkloadCheck).workload.topics.filter((topic) => !(topic in present));
  trial.observe(lostTopicsNote, length, `${name} lacks ${counted(length, 'topic')} of the workload`);
}
