// Distinguishes a message that is lost from one that a slow master does not serve yet.
import { existsSync } from 'node:fs';
import { NotYet } from '../../../base/errors.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import type { SendAttempt, Delivery } from '../../check/ledger.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import { masterTerms } from '../roles/master-terms.ts';
import { logFolder } from '../replication/replica-logs.ts';

type Placed = Pick<SendAttempt | Delivery, 'key' | 'queueId' | 'queueOffset'>;

/**
 * Returns the keys of the missing messages that are certainly lost: their queue was read beyond their offset, or the
 * commit log lacks them. Returns none if the broker that was read may no longer be master. Call it after the producers
 * have stopped.
 */
export async function certainlyMissing(
  trial: Trial,
  { master, readable }: { readonly master: string; readonly readable: readonly Placed[] },
  missing: readonly Placed[],
): Promise<Set<string>> {
  if (missing.length === 0 || !(await isCurrentMaster(trial, master))) return new Set();
  const lastRead = new Map(readable.map(({ queueId, queueOffset }) => [queueId, queueOffset!]));
  const stored = storedKeys(trial, trial.cluster.server(master));
  const isGone = ({ key, queueId, queueOffset }: Placed) =>
    (lastRead.get(queueId) ?? -1) >= queueOffset! || stored?.has(key) === false;
  return new Set(missing.filter(isGone).map(({ key }) => key));
}

/** The message keys in a broker's commit log files. Null if the files may be incomplete (transient store pool) or are in DLedger format. */
export function storedKeys(trial: Trial, server: PlannedServer): Set<string> | null {
  const { transientStorePoolEnable, enableDLegerCommitLog } = trial.cluster.configOf(server);
  const folder = logFolder(trial, server);
  if (isOn(transientStorePoolEnable) || isOn(enableDLegerCommitLog) || !existsSync(folder)) return null;
  return keysInCommitLog(folder, trial.traffic.topic);
}

/** Whether a broker is still the master. A NameServer can list a replaced master, which lacks the messages of its successor. */
export async function isCurrentMaster(trial: Trial, name: string): Promise<boolean> {
  const { cluster, group, controllers, isElected } = trial;
  if (!isElected) return true;
  await cluster.observer.pollAll();
  if (cluster.running('controller').length * 2 <= controllers.length)
    return masterTerms(cluster.observer.history, group).at(-1)?.broker === name;
  try {
    return (await cluster.observer.record(group))?.masterAddress === cluster.addressOf(cluster.server(name));
  } catch (thrown) {
    if (thrown instanceof NotYet) return false;
    throw thrown;
  }
}
