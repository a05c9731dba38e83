import { Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { fetchEpochHistories, logFolder } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { zeroLastProperties } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import { taggedPropertyBytes } from '../../traffic/writes/tagged.ts';
import { isAlive } from './faults.ts';

/**
 * Zeroes the properties of the last message in a killed broker's log, as if the broker had died before it copied them.
 */
export function interruptLastCopy(trial: Trial, server: PlannedServer): void {
  if (isAlive(trial, server)) throw new ScenarioError(`This step changes the log of ${server.name}: kill it first.`);
  const bytes = zeroLastProperties(logFolder(trial, server));
  if (bytes === 0) throw new Inconclusive(`The last log file of ${server.name} has no message with properties.`);
  trial.observe('torn', bytes, `the last ${bytes} bytes in the log of ${server.name} are zeros`);
}

/**
 * Waits until a slave's log ends within the properties of a tagged direct message, which must be the master's last
 * message. Throws `Inconclusive` if the slave has already copied most of the properties, because it could copy the rest
 * before the next step takes effect.
 */
export async function awaitPartialCopy(trial: Trial, slave: PlannedServer): Promise<void> {
  const servers = [await trial.master(), slave];
  const lag = async () => {
    const [ahead, behind] = await fetchEpochHistories(trial, servers);
    return ahead!.maxOffset - behind!.maxOffset;
  };
  const what = `${slave.name} has copied the body of the tagged message`;
  const bytes = await until(what, lag, (left) => left <= taggedPropertyBytes, trial.within('online'));
  if (bytes < taggedPropertyBytes / 2)
    throw new Inconclusive(`${slave.name} copied the message too quickly. Lower maxHaTransferByteInSecond.`);
  trial.observe('torn', bytes, `${slave.name} lacks the last ${bytes} bytes of a message`);
}
