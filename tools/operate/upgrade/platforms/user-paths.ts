import { t } from '../../../base/text/language.ts';
import { normalizedAddress } from '../../../model/deployment/host.ts';
import { type LabAddresses, addressWithNextPort, peerAddress } from '../site/lab-addresses.ts';
import type { DeployedServer } from '../site/server.ts';
import { splitSemicolonList } from '../site/namesrvs.ts';

export interface UserPathsOptions {
  readonly servers: readonly DeployedServer[];
  readonly addresses: LabAddresses;
  /** The folder that contains the home folders of the rehearsal's processes. */
  readonly folder: string;
  /** The folder to which the rehearsal's configuration files are written. */
  readonly evidenceFolder: string;
}

/**
 * Returns a function that replaces the rehearsal's local addresses and paths in a text with the user's own. An address
 * becomes "the local copy of" the user's address, so that no error seems to come from production.
 */
export function userPathTranslator({
  servers,
  addresses,
  folder,
  evidenceFolder,
}: UserPathsOptions): (text: string) => string {
  const users = new Map(
    servers.flatMap((server) => addressesOf(server).flatMap((userAddress) => pairs(userAddress, addresses))),
  );
  // Replace longer names first, because one server's name can be a prefix of another's.
  const longestFirst = servers.toSorted((a, b) => b.name.length - a.name.length);
  const homes = longestFirst.flatMap(({ name, file: { path: conf } }): [string, string][] => [
    // A configuration file that contains secrets is kept at this path instead of in the evidence folder.
    [`${folder}/${name}/${name}.conf`, conf],
    // The user's absolute paths are mapped into this folder; see `pathInRehearsal`.
    [`${folder}/${name}/files/`, '/'],
    [`${folder}/${name}`, '$ROCKETMQ_HOME'],
    [`${evidenceFolder}/${name}.conf`, conf],
  ]);
  return (text) =>
    homes
      .reduce((said, [lab, userText]) => said.replaceAll(lab, userText), text)
      .replaceAll(/127\.0\.0\.1:\d+/g, (address) =>
        users.has(address) ? t`the local copy of ${users.get(address)}` : 'a port of the rehearsal',
      );
}

function addressesOf({ role, address, controllerAddress, file }: DeployedServer): string[] {
  const peers =
    role === 'broker' && file.flag('enableDLegerCommitLog') ? splitSemicolonList(file.text('dLegerPeers')) : [];
  return [address, ...(controllerAddress === null ? [] : [controllerAddress]), ...peers.map(peerAddress)];
}

/**
 * Returns pairs of a rehearsal address and the user's address: one for the server's port, and one for the next port,
 * which is the HA port.
 */
function pairs(userAddress: string, addresses: LabAddresses): [string, string][] {
  const lab = addresses.get(normalizedAddress(userAddress))!;
  return [
    [addressWithNextPort(lab), addressWithNextPort(userAddress)],
    [lab, userAddress],
  ];
}
