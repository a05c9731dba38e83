// Converts logged settings into configuration files for the doctor's rules, as `doctor --live` does with settings read
// from servers.
import { keysAt } from '../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { emptySnapshot, noBrokerState, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { type ConfFacts, ConfFile } from '../../../model/deployment/conf-file.ts';
import type { PlacedLine } from '../../../model/deployment/platforms/workload.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { confOf, type RunningFile, runningFiles } from '../../doctor/live/running-files.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { keyOfField, type LoggedSettings, roleOf } from '../input/logged-settings.ts';

/** One key from each configuration class that a server logs at startup. If one is missing, the log is an excerpt. */
const anchors: Partial<Record<Role, readonly string[]>> = {
  broker: ['brokerIP1', 'listenPort', 'brokerRole'],
  namesrv: ['kvConfigPath', 'listenPort'],
  controller: ['controllerDLegerGroup'],
};
/** If the classes of `anchors` lack more keys than this, the log is an excerpt. */
const missingMax = 12;
/**
 * A placeholder line number for the start of a file. It must differ from real lines and from the placeholder for
 * unknown values, because the doctor drops findings on the line of an unknown value.
 */
const begins = 0;

/** Returns one file for each server. Its path is the server's name, and its line numbers are those of the log. */
export function loggedFiles(
  { settings, facts }: Pick<LogEvidence, 'settings' | 'facts'>,
  release: string | null,
): ConfFile[] {
  // Since 5.0.0, the logged settings lack the broker's name, cluster and id. The name is taken from the "boot success"
  // line.
  const names = new Map(
    facts.flatMap(({ what, process, words }) => (what === 'started' ? [[process, words.group!]] : [])),
  );
  return [...settings].flatMap(([server, logged]) => {
    const role = roleOf(logged);
    if (role === null) return [];
    const [file] = runningFiles(snapshotOf(server, role, logged, release ?? releaseOfExcerpt(role, logged)));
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
  return tabledReleases.findLast((release) => keys.every((key) => keysAt(role, release).has(key))) ?? null;
}

function factsOf(file: RunningFile, { fields }: LoggedSettings, brokerName: string | undefined): ConfFacts {
  const lines = new Map(Array.from(fields, ([field, { line }]) => [keyOfField(field), line]));
  const { facts, keys } = confOf(file, file.server.name, null);
  const pairs: PlacedLine[] = facts.pairs.map((pair) => ({ ...pair, line: lines.get(keyOfField(pair.key)) ?? begins }));
  if (brokerName !== undefined && file.role === 'broker' && !lines.has('brokerName')) {
    pairs.push({ key: 'brokerName', value: brokerName, line: begins });
    lines.set('brokerName', begins);
  }
  const hasController = fields.get('enableControllerInNamesrv')?.value === 'true';
  const needed = [...anchors[file.role]!, ...(hasController ? anchors.controller! : [])];
  const classes = new Set(needed.map((key) => keys.get(key)?.configClass));
  // A missing key is unknown. Servers never log some classes, such as those of ACL 2.0 and jRaft.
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
