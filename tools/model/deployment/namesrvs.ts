import path from 'node:path';
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import { parseEndpoint, parseAddress, normalizedAddress, normalizedHost, announcedHost } from './host.ts';
import { listenPort } from './ports.ts';
import { SetupError } from '../../base/errors.ts';

export interface AddressedNamesrv {
  readonly address: string;
  readonly file: ConfFile;
  /** False if the NameServer runs with default settings; `file` is then an empty placeholder. */
  readonly hasFile: boolean;
  /** True if the file was matched to this address only by its position in the list, not by host or port. */
  readonly isAddressGuessed: boolean;
}

/**
 * Returns the NameServers of a deployment. Their files do not contain their addresses, so each file is matched to an
 * entry of the brokers' `namesrvAddr` by host, then port, then position. Listed NameServers without a file run with
 * default settings. Throws `SetupError`.
 * @param namesrvAddrs addresses given by the user, for brokers that get them on their command line
 * @param namesrvs the files to match
 */
export function namesrvsWithAddresses(
  deployment: Deployment,
  namesrvAddrs: readonly string[],
  namesrvs: readonly ConfFile[] = deployment.namesrvs,
): AddressedNamesrv[] {
  const listed = listedBy(deployment, namesrvAddrs);
  const [first] = deployment.brokers;
  if (listed.length < namesrvs.length) {
    const where =
      namesrvAddrs.length > 0 ? '--namesrv names' : `${first!.path}:${first!.line('namesrvAddr')} namesrvAddr lists`;
    throw new SetupError(
      `${where} ${listed.length} NameServers, but files for ${namesrvs.length} were given. Leave out those that no broker uses.`,
    );
  }
  const free = new Set(listed);
  const withFiles = assignAddresses(namesrvs, deployment, free);
  const others = [...free].map((address) => {
    return { address, file: withoutFile(address, first!.version), hasFile: false, isAddressGuessed: false };
  });
  return [...withFiles, ...others];
}

/** Returns the NameServer addresses, and checks that all brokers list the same ones. Throws `SetupError` otherwise. */
function listedBy({ brokers }: Deployment, namesrvAddrs: readonly string[]): readonly string[] {
  const lists = brokers.map((broker) => ({ broker, addresses: splitAddresses(broker.text('namesrvAddr')) }));
  const brokerWithoutList = lists.find(({ addresses }) => addresses.length === 0);
  if (brokerWithoutList !== undefined && namesrvAddrs.length === 0) {
    const remedy =
      'specify the NameServers that the broker gets from -n or NAMESRV_ADDR, for example --namesrv mq-1:9876 mq-2:9876';
    throw new SetupError(`${brokerWithoutList.broker.path} sets no namesrvAddr: ${remedy}.`);
  }
  for (const { broker, addresses } of lists) {
    const illegal = addresses.find((address) => parseEndpoint(address) === null);
    const text = `${broker.path}:${broker.line('namesrvAddr')} namesrvAddr`;
    if (illegal !== undefined)
      throw new SetupError(`${text} has "${illegal}", which is not a valid address. Use host:port.`);
  }
  const listed = namesrvAddrs.length > 0 ? namesrvAddrs : lists[0]!.addresses;
  const other = lists.find(({ addresses }) => addresses.length > 0 && sortedText(addresses) !== sortedText(listed));
  if (other !== undefined) {
    const whose = namesrvAddrs.length > 0 ? 'the --namesrv option' : `the value in ${brokers[0]!.path}`;
    throw new SetupError(
      `${other.broker.path}:${other.broker.line('namesrvAddr')} namesrvAddr differs from ${whose}. All brokers must register with every NameServer.`,
    );
  }
  return listed;
}

/** Assigns an address to each NameServer file, and removes it from `free`. */
function assignAddresses(namesrvs: readonly ConfFile[], deployment: Deployment, free: Set<string>): AddressedNamesrv[] {
  const take = (isWanted: (address: string) => boolean) => {
    const found = [...free].find(isWanted);
    if (found !== undefined) free.delete(found);
    return found;
  };
  const isOn = (address: string, host: string | null) =>
    host !== null && normalizedHost(parseAddress(address).host) === host;
  const hasPortOf = (file: ConfFile) => (address: string) => parseAddress(address).port === listenPort(file, 9876);
  const hosts = namesrvs.map((file) => {
    const declared = deployment.hostOf(file);
    return [...free].some((address) => isOn(address, declared)) ? declared : hostOfFolder(file, deployment);
  });
  const exact = namesrvs.map((file, i) => take((address) => isOn(address, hosts[i]!) && hasPortOf(file)(address)));
  const byHost = exact.map((found, i) => found ?? take((address) => isOn(address, hosts[i]!)));
  const open = [...free];
  const byPort = byHost.map((found, i) => found ?? take(hasPortOf(namesrvs[i]!)));
  return namesrvs.map((file, i) => ({
    address: byPort[i] ?? take(() => true)!,
    file,
    hasFile: true,
    isAddressGuessed: byHost[i] === undefined && open.length > 1 && open.filter(hasPortOf(file)).length !== 1,
  }));
}

/**
 * Guesses a NameServer's host from the broker files in the nearest enclosing folder. Returns null if those brokers
 * announce different hosts, or if the folder also contains another NameServer's file.
 */
function hostOfFolder(namesrv: ConfFile, { brokers, namesrvs }: Deployment): string | null {
  for (let folder = path.dirname(namesrv.path); ; folder = path.dirname(folder)) {
    const isInside = (file: ConfFile) => !path.relative(folder, file.path).startsWith('..');
    if (namesrvs.filter(isInside).length > 1) return null;
    const [host, other] = new Set(brokers.filter(isInside).flatMap((broker) => announcedHost(broker) ?? []));
    if (host !== undefined) return other === undefined ? normalizedHost(host) : null;
    if (folder === path.dirname(folder)) return null;
  }
}

function withoutFile(address: string, version: string): ConfFile {
  return new ConfFile({
    path: `NameServer ${address}`,
    role: 'namesrv',
    version,
    versionGiven: false,
    host: parseAddress(address).host,
    pairs: [],
  });
}

function sortedText(addresses: readonly string[]): string {
  return addresses.map(normalizedAddress).sort().join(';');
}
