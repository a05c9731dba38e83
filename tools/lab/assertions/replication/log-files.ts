import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';
import { ControllerRecordCheck } from '../controllers/controller-record.ts';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';

interface LogEnds {
  readonly minOffset: number;
  readonly maxOffset: number;
}

/**
 * Whether the replicas' logs may start at different offsets, because each deletes old files independently or copies
 * only the last file.
 */
export function logStartsMayDiffer({ cluster, replicas }: Trial): boolean {
  return replicas.some((server) => mayLackLogStart(cluster.configOf(server)));
}

export function mayLackLogStart({ fileReservedTime, syncFromLastFile }: Settings): boolean {
  return String(fileReservedTime) === '0' || isSettingTrue(syncFromLastFile);
}

/** With fixed roles, an empty slave always begins at its master's last file. */
export async function hasCopiedOnlyLastFile(trial: Trial): Promise<boolean> {
  const emptied = trial.mode === 'fixed' ? trial.replicas.filter(({ isWiped }) => isWiped) : [];
  const logs = await Promise.all(emptied.map((server) => fetchLogOffsetRangeWithRetry(trial, server)));
  return logs.some(({ minOffset }) => minOffset > 0);
}

/** Asserts that a new replica's log starts at the master's first file, or at a file that was the master's last. */
export async function assertLogBeginsAt(trial: Trial, server: PlannedServer, file: 'first' | 'last'): Promise<void> {
  const hasLog = ({ maxOffset }: LogEnds) => maxOffset > 0;
  const poll = () => fetchLogOffsetRange(trial, server);
  const { minOffset } = await until(
    `${server.name} has a log`,
    poll,
    hasLog,
    trial.within('online'),
    () => 'its commit log was empty',
  );
  // Accept a range of files: under traffic, the master may have started a new file before the replica requested its
  // log.
  const master = await fetchLogOffsetRangeWithRetry(trial, await trial.master());
  const { mappedFileSizeCommitLog } = trial.cluster.configOf(server);
  const fileStart = (offset: number) => offset - (offset % Number(mappedFileSizeCommitLog));
  // With fixed roles, nothing has noted the earlier end of the master's log, so the scenario must stop its producers.
  const endBefore = () => (trial.isElected ? trial.with(ControllerRecordCheck).masterBefore : master).maxOffset;
  const [least, most] =
    file === 'first' ? [master.minOffset, master.minOffset] : [fileStart(endBefore()), fileStart(master.maxOffset)];
  const text = `the log of ${server.name} begins at ${minOffset}, the ${file} file of the master at ${least} to ${most}`;
  trial.observe('begins', minOffset, text);
  if (minOffset < least || minOffset > most) throw new ConditionFailure(text);
}

/**
 * Asserts that the master's log starts no later than this replica's ends, so that the replica can continue without a
 * gap.
 */
export async function assertMasterCoversLogEnd(trial: Trial, server: PlannedServer): Promise<void> {
  const { maxOffset } = await fetchLogOffsetRangeWithRetry(trial, server);
  const { minOffset } = await fetchLogOffsetRangeWithRetry(trial, await trial.master());
  const text = `the log of ${server.name} ends at ${maxOffset}, and the master's log begins at ${minOffset}`;
  trial.observe('goes on', minOffset <= maxOffset, text);
  if (minOffset > maxOffset) throw new ConditionFailure(text);
}

/**
 * Waits until a replica's log is as long as the master's is now. Unlike a comparison of epochs, this works in every
 * mode.
 */
export async function awaitCopiedLog(trial: Trial, server: PlannedServer): Promise<void> {
  const { maxOffset: wanted } = await fetchLogOffsetRangeWithRetry(trial, await trial.master());
  await until(
    `${server.name} has the ${wanted} bytes of the master's log`,
    () => fetchLogOffsetRange(trial, server),
    ({ maxOffset }) => maxOffset >= wanted,
    trial.within('online'),
    ({ maxOffset }) => `it had ${maxOffset}`,
  );
}

export async function fetchLogOffsetRange({ operator }: Trial, server: PlannedServer): Promise<LogEnds> {
  const info = await operator.brokerRuntimeInfo(plannedAddress(server));
  return { minOffset: Number(info.commitLogMinOffset), maxOffset: Number(info.commitLogMaxOffset) };
}

/**
 * Calls `fetchLogOffsetRange` with retries. Release 5 scans its whole timer wheel for this request, so the first
 * attempt can time out on a busy machine.
 */
async function fetchLogOffsetRangeWithRetry(trial: Trial, server: PlannedServer): Promise<LogEnds> {
  const poll = () => fetchLogOffsetRange(trial, server);
  return await until(`${server.name} answers`, poll, () => true, trial.within('online'));
}
