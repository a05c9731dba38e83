import { until } from '../../../base/waiting/until.ts';
import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import type { Trial } from '../../trial/trial.ts';
import { logEndOf } from '../../assertions/group/group-evidence.ts';

/**
 * Pauses the workload, and waits until the commit log stops growing. Messages that the broker holds back, such as
 * timers, are still written for a while after the pause.
 */
export async function makeWorkloadIdle(trial: Trial): Promise<void> {
  await trial.with(WorkloadCheck).workload.pause();
  const { name } = await trial.listedMaster();
  const ends: number[] = [];
  const isStill = async () => {
    ends.push(await logEndOf(trial, name));
    return ends.at(-1) === ends.at(-4);
  };
  await until('the log is idle', isStill, Boolean, { deadlineMs: trial.options.profile.deadlines.switch, pollMs: 400 });
}
