// Turns the settings that servers logged into the files that the doctor's rules read, as `doctor --live` does with their responses.
import { keysAt } from '../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { emptySnapshot, noBrokerState, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { type ConfFacts, ConfFile } from '../../../model/deployment/conf-file.ts';
import type { PlacedLine } from '../../../model/deployment/platforms/workload.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { confOf, type RunningFile, runningFiles } from '../../doctor/live/running-files.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { keyOfField, type LoggedSettings, roleOf } from '../input/logged-settings.ts';

/** A key of each configuration class that a server lists. */
const anchors: Partial<Record<Role, readonly string[]>> = {
  broker: ['brokerIP1', 'listenPort', 'brokerRole'],
  namesrv: ['kvConfigPath', 'listenPort'],
  controller: ['controllerDLegerGroup'],
};
/** Brokers do not list the settings of ACL 2.0. */
const neverListed = ['authenticationEnabled', 'authorizationEnabled'];
/** A list that lacks more keys than this is an excerpt, in which no absent key has a known value. */
const missingMax = 12;
/** The doctor drops findings at the line of an unknown value, so those values and the file's start get lines that no log has. */
const begins = 0;

/** Each file has the name of its server as its path, and the lines of the log as its lines. */
export function loggedFiles(
  { settings, facts }: Pick<LogEvidence, 'settings' | 'facts'>,
  release: string | null,
): ConfFile[] {
  // Since 5.0.0, the list lacks the broker's name, cluster and id. The name is in the line that ends the start.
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

/** A whole list identifies its release by its keys. An excerpt is read as the newest release that has its keys. */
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
  const missing = [...keys.values()]
    .filter(({ key, configClass }) => classes.has(configClass) || neverListed.includes(key))
    .filter(({ key }) => !lines.has(keyOfField(key)));
  const isPartial = missing.length > missingMax;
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
