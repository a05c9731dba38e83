import { t } from '../../../../base/text/language.ts';
import { durationText } from '../../../../base/text/units.ts';
import {
  controllerModeRepairScope,
  withProcedures,
  writeEffectsText,
} from '../../../../model/procedures/references.ts';
import { deviationMessage, type OperatorMessage } from './operator-message.ts';
import { describeRequirement, type StepRequirement, type RequirementResult } from '../decide/step-conditions.ts';

/** How long a condition may stay unmet before the operator is told what to check. */
export const adviceDelayMs = 120_000;

const remedies = (): Partial<Record<StepRequirement['condition'], string>> => ({
  serves: t`Read the server's log: it may have failed to start.`,
  stopped: t`Read the server's log: it may still be flushing its store. Do not use kill -9.`,
  online: t`Check the brokers' namesrvAddr, and that they can reach every NameServer.`,
  led: t`More than half of the controllers must be running and able to reach each other. Check their peer lists and logs.`,
  elected: t`Check the broker's controllerAddr, and read its log.`,
  'not written': t`The broker itself appends delayed messages when they fall due, and retries, although writes are forbidden. A client with an old route can also still send. follow cannot tell which: look for scheduleMessageOffset lines that change in mqadmin brokerStatus, and for clients in mqadmin producer.`,
  'nothing pending': t`Do not stop the group: these messages would be lost with its store. Delayed messages and retries wait for up to the longest messageDelayLevel, 2 hours by default. An open transaction ends only while its producer runs.`,
  aligned: t`Search the slave's log for "HAClient", and check that it can reach its master's HA port.`,
  'caught up': t`Search the slave's log for "HAClient", and check that it can reach its master's HA port.`,
  'in the SyncStateSet': t`Do not stop the master. Search the log of the slave for "HAClient".`,
  'has successor': t`Do not stop the broker. More than half of the controllers must be running, and a master needs another replica in the SyncStateSet.`,
  'group unknown': t`The controllers have a record from an earlier attempt, and the stores may have its epochs, with which a slave can erase its commit log. First carry out "Set aside the files of controller mode" and the entry after it, from the rollback in the runbook.`,
  'read from slaves': t`Set slaveReadEnable=true in the slave's configuration, and restart it.`,
});

const otherwise = () => t`Read the logs of these servers.`;
const whenUnknown = () => t`Check that this machine can reach these servers, and read their logs.`;
const waysOut = () => t`follow --back prints the rollback; follow --done skips a step that you have verified yourself.`;

/**
 * Returns advice for a blocking condition that waiting cannot resolve, or that has been unmet for
 * `adviceDelayMs`.
 * @param resync the replicas that have stopped replicating
 */
export function remediesFor(
  blocking: readonly RequirementResult[],
  waitedMs: number,
  resync: readonly string[],
): OperatorMessage[] {
  const hopeless = blocking.find(({ answer }) => answer.isFinal);
  if (hopeless !== undefined)
    return [deviationMessage(t`Waiting will not help. ${remedies()[hopeless.condition] ?? otherwise()}`)];
  const first = blocking.find(({ condition }) => resync.length === 0 || condition === 'in the SyncStateSet');
  if (first === undefined || waitedMs < adviceDelayMs) return [];
  const remedy = remedyFor(first);
  const stalled = t`The commit log of ${resync.join(', ')} is shorter than the master's, and has stopped growing. A slave that entered controller mode with a shorter log never gets in sync. In that case`;
  const advice = resync.length === 0 ? remedy : withResync(remedy, stalled);
  return [
    deviationMessage(
      t`This condition is still not met after ${durationText(adviceDelayMs)}: ${describeRequirement(first)}. ${advice} ${waysOut()}`,
    ),
  ];
}

export function remedyFor({ condition, answer }: RequirementResult): string {
  return answer.value === 'no' ? (remedies()[condition] ?? otherwise()) : whenUnknown();
}

/** Explains why a stopped server must be started again, given the conditions that can no longer be met. */
export function explainWhyToUndoStop(hopeless: readonly RequirementResult[]): string {
  return hopeless.some(({ condition }) => condition === 'aligned')
    ? t`A slave that enters controller mode with a shorter log never gets in sync, so the brokers have to run as before again.`
    : t`No running replica can become master.`;
}

export function aheadOfMasterText(name: string): string {
  const text = t`Another replica has started first with a shorter commit log, and is now master. Only ${name} has the last messages, and a plain start loses them.`;
  return withResync(text, t`To keep them in a backup, from which you must send them again`);
}

function withResync(text: string, condition: string): string {
  const advice = withProcedures(text, { 'resync-replica': condition }, controllerModeRepairScope);
  return `${advice.remedy} ${writeEffectsText(advice)}`;
}
