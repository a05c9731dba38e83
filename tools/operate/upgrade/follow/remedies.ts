import { durationText } from '../../../base/text/units.ts';
import { controllerScope, withProcedures } from '../../../model/procedures/references.ts';
import { deviationMessage, type OperatorMessage } from './operator-message.ts';
import { meaningOf, type StepRequirement, type RequirementResult } from './step-conditions.ts';

/** How long a condition may stay unmet before the operator is told what to check. */
export const adviceDelayMs = 120_000;

const remedies: Partial<Record<StepRequirement['condition'], string>> = {
  serves: "Read the server's log: it may have failed to start.",
  stopped: "Read the server's log: it may still be flushing its store. Do not use kill -9.",
  online: "Check the brokers' namesrvAddr, and that they can reach every NameServer.",
  led: 'More than half of the controllers must be running and able to reach each other. Check their peer lists and logs.',
  elected: "Check the broker's controllerAddr, and read its log.",
  'not written':
    'A client is still writing to the broker, which accepts sends regardless of its permission. Find it with mqadmin producer, and stop it.',
  aligned:
    'Start the stopped brokers again on the old release (follow --back prints how), and stop them only when the logs end at the same offset. A slave that enters controller mode with a shorter log never gets in sync.',
  'caught up': 'Search the slave\'s log for "HAClient", and check that it can reach its master\'s HA port.',
  'in the SyncStateSet': withProcedures(
    'Do not stop the master. Search the log of the slave for "HAClient".',
    { 'resync-replica': 'A slave that entered controller mode with a shorter log never gets in sync. In that case' },
    controllerScope,
  ).remedy,
  'has successor':
    'Do not stop the broker. More than half of the controllers must be running, and a master needs another replica in the SyncStateSet.',
  'read from slaves': "Set slaveReadEnable=true in the slave's configuration, and restart it.",
};

const otherwise = 'Read the logs of these servers.';
const whenUnknown = 'Check that this machine can reach these servers, and read their logs.';
const waysOut = 'follow --back prints the rollback; follow --done skips a step that you have verified yourself.';

/** Returns advice for a blocking condition that waiting cannot resolve, or that has been unmet for `adviceDelayMs`. */
export function remediesFor(blocking: readonly RequirementResult[], waitedMs: number): OperatorMessage[] {
  const hopeless = blocking.find(({ answer }) => answer.isFinal);
  if (hopeless !== undefined)
    return [deviationMessage(`Waiting will not help. ${remedies[hopeless.condition] ?? otherwise}`)];
  const [first] = blocking;
  if (first === undefined || waitedMs < adviceDelayMs) return [];
  const remedy = first.answer.value === 'no' ? (remedies[first.condition] ?? otherwise) : whenUnknown;
  return [
    deviationMessage(
      `This condition is still not met after ${durationText(adviceDelayMs)}: ${meaningOf(first)}. ${remedy} ${waysOut}`,
    ),
  ];
}
