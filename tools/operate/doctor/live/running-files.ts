import { runsInControllerMode, type ServerSnapshot, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';
import type { SuggestedSetting } from '../rule.ts';
import { assumedRelease } from './assumed-release.ts';
import { possibleDefaults } from './possible-defaults.ts';
import { serversMatchingFile } from './servers-of.ts';
import { undoSlaveRatioAdjustment, nonDefaultSettings } from './settings-lines.ts';

/** A configuration file reconstructed from the settings of a running server. */
export interface ReconstructedConf {
  readonly role: Role;
  readonly server: ServerSnapshot;
  /** The server's release, or an assumed one if it reports none. */
  readonly release: string;
  readonly lines: readonly SuggestedSetting[];
  /** Settings omitted from `lines` because they may be defaults. See `ConfFileFacts.possibleDefaults`. */
  readonly possibleDefaults: ReadonlyMap<string, string>;
}

/**
 * Reconstructs a file for every server that returned its settings. An embedded controller shares its NameServer's file.
 * @param kept the user's own files, which show whether a path is configured or a default
 */
export function reconstructConfs(running: Snapshot, kept: readonly ConfFile[] = []): ReconstructedConf[] {
  const { namesrvs, controllers, brokers } = running;
  const releases = [...new Set([...brokers, ...namesrvs].flatMap(({ release }) => release ?? []))];
  const fileOf = (role: Role, server: ServerSnapshot): ReconstructedConf[] => {
    const { settings } = server;
    if (settings === null) return [];
    const release = server.release ?? assumedRelease(role, settings, releases);
    const isConfigured = ([key, value]: SuggestedSetting) =>
      kept.some((file) => file.given(key)?.value.trim() === value && isOnlyOf(server, file, running));
    const doubtful = new Map(
      [...possibleDefaults(role, release, settings)].filter((candidate) => !isConfigured(candidate)),
    );
    const configuredRole = runsInControllerMode(server) ? undefined : settings.get('brokerRole');
    const lines = nonDefaultSettings(role, release, undoSlaveRatioAdjustment(settings, release, configuredRole)).filter(
      ([key]) => !doubtful.has(key),
    );
    return [{ role, server, release, lines, possibleDefaults: doubtful }];
  };
  const carried = new Set(namesrvs.map(({ settings }) => memberOf(settings)));
  const apart = controllers.filter(({ settings }) => memberOf(settings) === '' || !carried.has(memberOf(settings)));
  return [
    ...namesrvs.flatMap((server) => fileOf('namesrv', server)),
    ...apart.flatMap((server) => fileOf('controller', server)),
    ...brokers.flatMap((server) => fileOf('broker', server)),
  ];
}

/** A key that identifies a controller within its group; '' if the settings configure no controller. */
function memberOf(settings: ServerSnapshot['settings']): string {
  const part = (key: string) => settings?.get(key) ?? '';
  const ids = `${part('controllerDLegerSelfId')}${part('jRaftServerId')}`;
  return ids === '' ? '' : `${ids} ${part('controllerDLegerPeers')}${part('jRaftInitConf')}`;
}

function isOnlyOf(server: ServerSnapshot, file: ConfFile, running: Snapshot): boolean {
  const [first, ...others] = serversMatchingFile(file, running);
  return first === server && others.length === 0;
}

/**
 * Converts a reconstructed file to the form that rules read.
 * @param path the saved file's path, or the server's address
 * @param to the target release of an upgrade to check; null for none
 */
export function toConfFile(file: ReconstructedConf, path: string, to: string | null): ConfFile {
  const { role, server, release, lines } = file;
  const pairs = lines.map(([key, value], i) => ({ key, value, line: i + 1 }));
  const host = server.address.slice(0, server.address.lastIndexOf(':'));
  const releases = to === null || to === release ? { version: release } : { version: to, from: release };
  const versionGiven = to !== null || server.release !== null;
  return new ConfFile({ path, role, pairs, host, versionGiven, possibleDefaults: file.possibleDefaults, ...releases });
}
