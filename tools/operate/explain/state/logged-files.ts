// Converts logged settings into configuration files for the doctor's rules, as `doctor --live` does with settings read
// from servers.
import { keysInRelease } from '../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { emptySnapshot, noBrokerState, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { type ConfFileFacts, ConfFile } from '../../../model/deployment/conf-file.ts';
import type { LocatedSetting } from '../../../model/deployment/platforms/workload.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { toConfFile, type ReconstructedConf, reconstructConfs } from '../../doctor/live/running-files.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { keyOfField, type LoggedSettings, guessRoleFromSettings } from '../input/logged-settings.ts';

/**
 * For each role, one key from each configuration class that the server logs at startup. If one of these keys is
 * missing, the log is only an excerpt.
 */
const anchors: Partial<Record<Role, readonly string[]>> = {
  broker: ['brokerIP1', 'listenPort', 'brokerRole'],
  namesrv: ['kvConfigPath', 'listenPort'],
  controller: ['controllerDLegerGroup'],
};
/**
 * The log counts as an excerpt if more than this many keys are missing from the configuration classes that `anchors`
 * identifies.
 */
const missingMax = 12;
/**
 * A placeholder line number for the start of a file. It must differ from real lines and from the placeholder for
 * unknown values, because the doctor drops findings on the line of an unknown value.
 */
const begins = 0;

/**
 * Returns a configuration file for each server whose settings were logged. The file's path is the server's name, and
 * its line numbers are those of the log.
 */
export function confFilesFromLoggedSettings(
  { settings, facts }: Pick<LogEvidence, 'settings' | 'facts'>,
  release: string | null,
): ConfFile[] {
  // Since 5.0.0, the logged settings lack the broker's name, cluster and id. The name is taken from the "boot success"
  // line.
  const names = new Map(
    facts.flatMap(({ what, process, words }) => (what === 'started' ? [[process, words.group!]] : [])),
  );
  return [...settings].flatMap(([server, logged]) => {
    const role = guessRoleFromSettings(logged);
    if (role === null) return [];
    const [file] = reconstructConfs(snapshotOf(server, role, logged, release ?? releaseOfExcerpt(role, logged)));
    if (file === undefined) return [];
    return [new ConfFile({ ...factsOf(file, logged, names.get(server)), versionGiven: release !== null })];
  });
}

/**
 * Returns the newest release that has all keys of an excerpt. Null for a complete list, whose keys identify the release
 * exactly.
 */
function releaseOfExcerpt(role: Role, { fields }: LoggedSettings): string | null {
  if (anchors[role]?.every((key) => fields.has(key)) !== false) return null;
  const keys = Array.from(fields.keys(), keyOfField);
  return tabledReleases.findLast((release) => keys.every((key) => keysInRelease(role, release).has(key))) ?? null;
}

function factsOf(file: ReconstructedConf, { fields }: LoggedSettings, brokerName: string | undefined): ConfFileFacts {
  const lines = new Map(Array.from(fields, ([field, { line }]) => [keyOfField(field), line]));
  const { facts, keys } = toConfFile(file, file.server.name, null);
  const pairs: LocatedSetting[] = facts.pairs.map((pair) => ({
    ...pair,
    line: lines.get(keyOfField(pair.key)) ?? begins,
  }));
  if (brokerName !== undefined && file.role === 'broker' && !lines.has('brokerName')) {
    pairs.push({ key: 'brokerName', value: brokerName, line: begins });
    lines.set('brokerName', begins);
  }
  const hasController = fields.get('enableControllerInNamesrv')?.value === 'true';
  const needed = [...anchors[file.role]!, ...(hasController ? anchors.controller! : [])];
  const classes = new Set(needed.map((key) => keys.get(key)?.configClass));
  // Treat the value of a key that is missing from the log as unknown. Servers never log some configuration classes,
  // such as those of ACL 2.0 and jRaft.
  const missing = [...keys.values()].filter(({ key }) => !lines.has(keyOfField(key)));
  const isPartial = missing.filter(({ configClass }) => classes.has(configClass)).length > missingMax;
  if (!isPartial) for (const { key } of missing) pairs.push({ key, value: '', line: begins - 1, isUnresolved: true });
  return { ...facts, pairs, host: null, begins, isPartial };
}

function snapshotOf(name: string, role: Role, { fields }: LoggedSettings, release: string | null): Snapshot {
  const settings = new Map(Array.from(fields, ([field, { value }]) => [field, value]));
  const server = { name, address: name, release, unreachable: null, settings };
  const broker = { ...server, ...noBrokerState, cluster: '', brokerName: '', brokerId: null };
  return {
    ...emptySnapshot,
    namesrvs: role === 'namesrv' ? [{ ...server, role, groups: null }] : [],
    controllers: role === 'controller' ? [{ ...server, role, metadata: null }] : [],
    brokers: role === 'broker' ? [{ ...broker, role }] : [],
  };
}
