// The present files do not show which broker was the master, how it replicated, or where the old release is. A rollback
// therefore takes all of that from the files that the brokers had before the upgrade.
import { gt } from 'semver';
import { SetupError } from '../../../base/errors.ts';
import { isConfiguredMaster, roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { normalizedAddress } from '../../../model/deployment/host.ts';
import { homeOf } from '../platforms/launch.ts';
import { isElectedBroker, releaseInFiles } from './present-releases.ts';
import { type DeployedServer, settingsOfConfFile, type UpgradeInput } from './server.ts';

/**
 * Marks the brokers that are to return to their earlier files, and limits the upgrade to their groups. A group that has
 * fixed roles on the old release is there already. Throws `SetupError` if the two sets of files do not match.
 */
export function withEarlierServers(upgrade: UpgradeInput, earlier: readonly DeployedServer[]): UpgradeInput {
  const { servers, from, to } = upgrade;
  if (from.rocketmq !== null && to.rocketmq !== null && gt(from.rocketmq, to.rocketmq))
    throw new SetupError(
      `With --back-to, give --from and --to as for the upgrade: --from ${to.name} --to ${from.name}.`,
    );
  const asked = upgrade.groups ?? [...new Set(earlier.flatMap(({ group }) => group ?? []))];
  const isThere = ({ file, runs }: DeployedServer) => roleModeOf(settingsOfConfFile(file)) === 'fixed' && runs !== 'to';
  const pairs = new Map<DeployedServer, DeployedServer>();
  for (const group of asked) {
    const replicas = servers.filter((server) => server.group === group);
    const before = earlier.filter((server) => server.group === group);
    if (replicas.length === 0) throw refusal(`they have the group ${group}, but your present files do not`);
    if (replicas.every(isThere)) continue;
    for (const replica of replicas) pairs.set(replica, counterpartOf(replica, before, upgrade));
    assertOneMaster(
      group,
      replicas.map((replica) => pairs.get(replica)!),
    );
  }
  const marked = (server: DeployedServer): DeployedServer =>
    pairs.has(server) ? { ...server, runs: 'to', earlier: pairs.get(server)! } : server;
  return {
    ...upgrade,
    servers: servers.map(marked),
    groups: [...new Set(Array.from(pairs.keys(), ({ group }) => group!))],
  };
}

const refusal = (reason: string): SetupError => new SetupError(`The files of --back-to do not fit: ${reason}.`);

function counterpartOf(
  replica: DeployedServer,
  earlier: readonly DeployedServer[],
  { from, to }: UpgradeInput,
): DeployedServer {
  const { name, group, address } = replica;
  if (!isElectedBroker(replica))
    throw new SetupError(
      `--back-to returns a group from controller mode to fixed roles, but ${name} is not in controller mode. Use the rollback in the runbook that upgraded it.`,
    );
  const found = earlier.find((other) => normalizedAddress(other.address) === normalizedAddress(address));
  if (found === undefined)
    throw refusal(
      `they have no broker of ${group} at ${address}. Write the file that ${name} is to have, with its brokerRole and brokerId, and pass it too`,
    );
  if (roleModeOf(settingsOfConfFile(found.file)) !== 'fixed')
    throw refusal(`${found.file.path} has no fixed role. Pass the files from before the move to controller mode`);
  if (from.name !== to.name) assertOldReleaseShown(replica, found);
  const named = releaseInFiles(found);
  if (named !== null && named !== from.rocketmq && !from.isReference)
    throw refusal(`by them, ${name} ran ${named}. Use --from ${named}`);
  return found;
}

function assertOldReleaseShown(present: DeployedServer, earlier: DeployedServer): void {
  const { name, container } = present;
  if (container?.workload.kind === 'operator')
    throw new SetupError(
      `--back-to has no steps for ${name}, which the RocketMQ operator manages. Use the rollback in the runbook that upgraded it.`,
    );
  if ((container === null) !== (earlier.container === null))
    throw refusal(
      `${name} runs in a container in only one of the two sets of files. Pass the files that start it in both`,
    );
  const home = homeOf(present);
  if (home !== null && [null, home].includes(homeOf(earlier)))
    throw refusal(
      `they name no other folder than ${home} for the old release of ${name}. Pass its earlier unit or start script too, with the folder that has the old release now`,
    );
}

function assertOneMaster(group: string, replicas: readonly DeployedServer[]): void {
  const masters = replicas.filter(({ file }) => isConfiguredMaster(settingsOfConfFile(file)));
  if (masters.length !== 1)
    throw refusal(
      `they give ${group} ${masters.length} masters. Give one of its present brokers brokerId=0 and a master's role, and the others brokerRole=SLAVE`,
    );
}
