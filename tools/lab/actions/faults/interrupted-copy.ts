import { Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { logFolder } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { zeroLastProperties } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import { isAlive } from './faults.ts';

/** Leaves the log of a killed broker as if it had died before it copied the properties of its last message. */
export function interruptLastCopy(trial: Trial, server: PlannedServer): void {
  if (isAlive(trial, server)) throw new ScenarioError(`This step changes the log of ${server.name}: kill it first.`);
  const bytes = zeroLastProperties(logFolder(trial, server));
  if (bytes === 0) throw new Inconclusive(`The log of ${server.name} does not end with a message that has properties.`);
  trial.observe('torn', bytes, `the last ${bytes} bytes in the log of ${server.name} are zeros`);
}
