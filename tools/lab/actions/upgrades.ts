import { awaitJoined, awaitListed } from '../assertions/roles/sync-state-set.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { Trial } from '../trial/trial.ts';
import { resolveServers } from '../trial/who.ts';
import { injectFault } from './faults/faults.ts';

/**
 * Upgrades servers to the release under test by a rolling restart. Before the next server stops, a restarted broker
 * must be back in sync; after any other server, the NameServers must list the group. A server with an active fault is
 * not restarted, and gets the new release at its next start. Servers that are already upgraded are skipped.
 */
export async function upgradeServers(trial: Trial, who: string): Promise<void> {
  const { cluster, faults, options, observe } = trial;
  if (!options.beginsOn)
    throw new ScenarioError(
      'This step requires another step before the cluster starts, such as: Given servers that initially run "apache:5.3.3".',
    );
  for (const server of await resolveServers(trial, who)) {
    const prepared = cluster.prepared(server.name);
    if (prepared.target === server.target) continue;
    const isWell =
      prepared.process.state === 'running' && faults.open.every(({ process }) => process !== server.process);
    if (isWell) await injectFault(trial, server, 'terminated');
    prepared.reconfigure({ target: server.target });
    observe('upgraded', server.name, `${server.name} runs ${server.target.name} after its next start`);
    if (!isWell) continue;
    await cluster.mend(server);
    await (server.role === 'broker' ? awaitJoined(trial, [server]) : awaitListed(trial, trial.running));
  }
}
