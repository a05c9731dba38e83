import path from 'node:path';
import { parseAddress, normalizedAddress } from '../../../model/deployment/host.ts';
import { isSecretKey } from '../../../base/secrets.ts';
import { keepAllMessagesSettings } from '../../../lab/settings/keep-all-messages.ts';
import { copySettings } from '../../../lab/user-cluster/copy-settings.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { SetupError } from '../../../base/errors.ts';
import { withLabAddresses } from './local-addresses.ts';
import { type LabAddresses, peerAddress } from './lab-addresses.ts';
import { isStoreInHome } from './store-in-home.ts';
import type { DeployedServer } from './server.ts';
import { splitSemicolonList } from './namesrvs.ts';

export interface RewriteOptions {
  readonly addresses: LabAddresses;
  /** The rehearsal addresses of all controllers. */
  readonly controllers: readonly string[];
  /** The rehearsal addresses of all NameServers. */
  readonly namesrvs: readonly string[];
  /** The home folder of the process in the rehearsal. Absolute paths in the file are moved under it. */
  readonly folder: string;
  /** Returns a free port for a key that sets an additional port. */
  readonly freePort: () => number;
  /** Settings that the user overrides for the rehearsal only. */
  readonly overrides: Settings;
}

const addressLists = ['namesrvAddr', 'controllerAddr', 'haMasterAddress'];
const dnsSwitch = 'fetchControllerAddrByDnsLookup';
const peerLists = ['controllerDLegerPeers', 'dLegerPeers'];
const ownHosts = ['brokerIP1', 'brokerIP2', 'bindAddress'];
const loopback = '127.0.0.1';

/**
 * Returns the settings of a user's file as the rehearsal uses them, with local addresses, ports and paths. Throws
 * `SetupError`.
 */
export function rewriteConfig(server: DeployedServer, options: RewriteOptions): Settings {
  const config = copySettings(
    server.file,
    // Keep trailing spaces: they make RocketMQ read a boolean as false and a number as its default.
    (key, value) => (isSecretKey(key) ? null : rewritten(server, key, value.trim(), options)) ?? value,
  );
  const overrides = Object.entries(server.role === 'broker' ? options.overrides : {});
  return {
    ...config,
    ...added(server, config, options),
    ...Object.fromEntries(overrides.map(([key, value]) => [key, String(value)])),
  };
}

/** Returns the new value of a key; null if it is unchanged. */
function rewritten(server: DeployedServer, key: string, value: string, options: RewriteOptions): string | null {
  const at = (address: string) => placed(server, key, address, options.addresses);
  if (key === 'controllerAddr' && server.file.flag(dnsSwitch)) return options.controllers.join(';');
  if (peerLists.includes(key) && /;\s|\s;/.test(value))
    throw new SetupError(
      `${server.file.path}:${server.file.line(key)} ${key} has a space next to a semicolon, which RocketMQ reads as part of the address: remove it.`,
    );
  // Keep spaces: RocketMQ reads them as part of the address, so they have the same effect here as in production.
  if (addressLists.includes(key)) return value.replaceAll(/[^;\s](?:[^;]*[^;\s])?/g, at);
  if (peerLists.includes(key))
    return splitSemicolonList(value)
      .map((peer) => `${peer.slice(0, peer.indexOf('-') + 1)}${at(peerAddress(peer))}`)
      .join(';');
  if (ownHosts.includes(key)) return loopback;
  if (key === 'listenPort') return portOf(at(server.address));
  if (key === 'haListenPort') return String(Number(portOf(at(server.address))) + 1);
  if (needsFreePort(key, value)) return String(options.freePort());
  // Leave the `metrics…` keys unchanged: no metrics exporter reads them in the rehearsal, and a metrics label can look
  // like an address.
  if (key.startsWith('metrics')) return null;
  const moved = movedPaths(server, key, value, options.folder);
  if (moved !== null) return moved;
  // The user's override replaces this value later.
  if (server.role === 'broker' && options.overrides[key] !== undefined) return null;
  const home = withLabAddresses(value, options.addresses, (place) => {
    const remedy = `${server.role === 'broker' ? `give another value with --set ${key}=…, or ` : ''}leave the key out of a copy of the file`;
    throw new SetupError(
      `${server.file.path}:${server.file.line(key)} ${key} points to another machine, ${place}, which is not part of the rehearsal: ${remedy}.`,
    );
  });
  return home === value ? null : home;
}

export function needsFreePort(key: string, value: string): boolean {
  return key.endsWith('Port') && key !== 'listenPort' && key !== 'haListenPort' && Number(value) > 0;
}

/**
 * Moves the absolute paths in a value under `folder`, regardless of the key, so that the user's files are not touched.
 * Null if there are none.
 */
function movedPaths({ file }: DeployedServer, key: string, value: string, folder: string): string | null {
  const parts = value.split(',').map((part) => part.trim());
  const paths = parts.filter((part) => path.isAbsolute(part));
  if (paths.length === 0) return null;
  if (parts.some((part) => part !== '' && !path.isAbsolute(part)))
    throw new SetupError(
      `${file.path}:${file.line(key)} ${key} = ${value} mixes absolute and relative paths. Use absolute paths only.`,
    );
  return paths.map((part) => pathInRehearsal(folder, part)).join(',');
}

/** Returns settings for keys that the file omits and whose defaults do not suit the rehearsal. */
function added(server: DeployedServer, config: Readonly<Record<string, string>>, options: RewriteOptions) {
  const { addresses, namesrvs } = options;
  const wanted: Record<string, string> = {};
  const localAddress = placed(server, 'listenPort', server.address, addresses);
  if (server.role !== 'controller') wanted.listenPort = portOf(localAddress);
  if (server.role === 'broker')
    Object.assign(wanted, {
      brokerIP1: loopback,
      brokerIP2: loopback,
      namesrvAddr: namesrvs.join(';'),
      ...keepAllMessagesSettings,
    });
  // The rehearsal moves the store out of the home folder, where releases before 4.9.4 would keep the commit log.
  if (server.role === 'broker' && isStoreInHome(server))
    wanted.storePathCommitLog = path.join(config.storePathRootDir!, 'commitlog');
  wanted.bindAddress = loopback;
  return Object.fromEntries(Object.entries(wanted).filter(([key]) => config[key] === undefined));
}

function placed({ file }: DeployedServer, key: string, address: string, addresses: LabAddresses): string {
  const place = addresses.get(normalizedAddress(address));
  if (place !== undefined) return place;
  throw new SetupError(
    `${file.path}:${file.line(key)} ${key} refers to ${address}, but no configuration file was given for that server. Add the file; without it, the rehearsal would connect to your real cluster.`,
  );
}

export function pathInRehearsal(folder: string, absolute: string): string {
  return path.join(folder, 'files', absolute);
}

function portOf(address: string): string {
  return String(parseAddress(address).port);
}
