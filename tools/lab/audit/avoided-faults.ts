// The faults that the final audit avoids on a release that they make lose messages, as actions of a scenario.
import type { FinalRestartTrigger } from '../../model/known-issues/known-issue.ts';
import { awaitCaughtUp, awaitTopicOnReplicas } from '../assertions/replication/replica-logs.ts';
import { assertNoViolations } from '../run/violations.ts';
import type { Trial } from '../trial/trial.ts';
import { restartAll } from './restart.ts';
import { failOverTwice } from './succession.ts';

/** Makes a final restart with this trigger and no other, so that no other known loss can hide its result. */
export async function restartWithTrigger(
  trial: Trial,
  fault: 'terminated' | 'killed',
  trigger: FinalRestartTrigger,
): Promise<void> {
  await stopProducers(trial);
  const violations = await restartAll(trial, fault, (other) => other !== trigger);
  assertNoViolations(violations, trial.options.evidenceFolder);
}

export async function disconnectMasterAndKillSuccessor(trial: Trial): Promise<void> {
  await stopProducers(trial);
  assertNoViolations(await failOverTwice(trial, () => false), trial.options.evidenceFolder);
}

/** The final restarts send messages of their own. */
async function stopProducers(trial: Trial): Promise<void> {
  await awaitTopicOnReplicas(trial);
  await trial.traffic.stopProducing();
  await awaitCaughtUp(trial);
}
