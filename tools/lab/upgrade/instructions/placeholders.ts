import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { innerCredentials } from '../../access/account.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { Site, SiteMember } from '../site.ts';

const placeholder = /\{([\w.]+)\}/g;

export type PlaceholderValues = Readonly<Record<string, string>>;

/**
 * The placeholder values for one member:
 * - `{name} {host} {address} {group} {conf} {store} {commitLog} {epochFile} {home}` of the member, or with the prefix
 * `master.` of its group's master
 * - `{replicas} {majority}` of its group
 * - `{namesrvs} {controllers} {controller} {peers} {cluster}` of the site
 * - `{credentials}`, which contains a secret and is only for settings
 */
export function placeholderValuesOf(
  site: Site,
  member: SiteMember,
  masters: ReadonlyMap<string, SiteMember>,
): PlaceholderValues {
  const controllers = site.finalControllers;
  const master = masters.get(member.replaces ?? member.group ?? '');
  const ofMaster = Object.entries(master === undefined ? {} : ownValues(master));
  return {
    ...Object.fromEntries(ofMaster.map(([name, value]) => [`master.${name}`, value])),
    namesrvs: site.namesrvs.flatMap(({ address, joins }) => (joins ? [] : address)).join(';'),
    controllers: controllers.map(({ controllerAddress }) => controllerAddress).join(';'),
    controller: controllers[0]?.controllerAddress ?? '',
    peers: controllers.map(peerOf).join(';'),
    cluster: site.clusterName,
    ...replicaCounts(site.replicas(member.group ?? '').length),
    credentials: innerCredentials(member.prepared.config, site.cluster.plan.account),
    ...ownValues(member),
  };
}

export function replicaCounts(replicas: number): PlaceholderValues {
  return { replicas: String(replicas), majority: String(Math.floor(replicas / 2) + 1) };
}

/**
 * Returns the placeholder values to show in instructions. They are those of `placeholderValuesOf`, except that the
 * names, addresses and paths of the user's cluster (`labels`) take precedence.
 */
export function displayValuesOf(
  site: Site,
  member: SiteMember,
  masters: ReadonlyMap<string, SiteMember>,
): PlaceholderValues {
  const master = masters.get(member.replaces ?? member.group ?? '');
  const ofMaster = Object.entries(master?.labels ?? {}).map(([name, label]) => [`master.${name}`, label] as const);
  return { ...placeholderValuesOf(site, member, masters), ...Object.fromEntries(ofMaster), ...member.labels };
}

function ownValues(member: SiteMember): PlaceholderValues {
  return {
    name: member.name,
    host: parseAddress(member.address).host,
    address: member.address,
    group: member.group ?? '',
    conf: member.prepared.configFile,
    ...storePaths(member.storeFolder ?? '', member.prepared.config),
    home: member.prepared.folder,
  };
}

/** The paths of a store. Like `storePathCommitLog`, `commitLog` can list several folders, separated by commas. */
export function storePaths(store: string, settings: Settings): PlaceholderValues {
  const given = (key: string) => String(settings[key] ?? '').trim();
  const writable = given('storePathCommitLog') || `${store}/commitlog`;
  // A broker reads the read-only folders only if it has a list of writable ones.
  const logs = writable.includes(',') ? `${writable},${given('readOnlyCommitLogStorePaths')}` : writable;
  const folders = logs.split(',').flatMap((folder) => folder.trim().replace(/(?<=.)\/+$/, '') || []);
  return {
    store,
    commitLog: [...new Set(folders)].join(','),
    epochFile: given('storePathEpochFile') || `${store}/epochFileCheckpoint`,
  };
}

export function fillPlaceholders(text: string, values: PlaceholderValues): string {
  return text.replaceAll(placeholder, (whole, name: string) => values[name] ?? whole);
}

export function fillSettings(settings: Settings, values: PlaceholderValues): Settings {
  const filled = Object.entries(settings).map(([key, value]) => [
    key,
    typeof value === 'string' ? fillPlaceholders(value, values) : value,
  ]);
  return Object.fromEntries(filled) as Settings;
}

/** A controller's entry in `controllerDLegerPeers`. */
function peerOf({ controllerAddress, prepared }: SiteMember, i: number): string {
  return `${prepared.config.controllerDLegerSelfId ?? `n${i}`}-${controllerAddress}`;
}
