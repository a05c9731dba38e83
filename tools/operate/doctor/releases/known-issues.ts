import { compare, lt, satisfies } from 'semver';
import { t, translatedCount } from '../../../base/text/language.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import {
  harmLevels,
  type KnownIssue,
  knownIssues,
  type ReplicationMode,
} from '../../../model/known-issues/known-issue.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment, inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { raftMembersOf } from '../../../model/deployment/raft-members.ts';
import { standInReplicaConfs } from '../../../model/deployment/stand-ins.ts';
import { usageDetectors } from './shown-usages.ts';
import { replicaAckRequirements } from '../../../model/deployment/acknowledgements.ts';

export interface ApplicableIssue {
  readonly issue: KnownIssue;
  readonly files: readonly ConfFile[];
  /**
   * True if the issue occurs only with a particular usage, such as typed topics, and the input does not show that
   * usage.
   */
  readonly isConditional: boolean;
}

let ranked: readonly KnownIssue[] | undefined;

/** The known issues that affect these files, most harmful first. Within one harm level, confirmed issues come first. */
export function applicableIssuesOf(deployment: Deployment): ApplicableIssue[] {
  const isOnlyRead = (issue: KnownIssue) => Number(!isConfirmed(issue));
  ranked ??= [...Map.groupBy(knownIssues(), ({ harm }) => harm).values()].flatMap((same) =>
    same.sort((a, b) => isOnlyRead(a) - isOnlyRead(b)),
  );
  const modes = modesByFile(deployment);
  const controllers = new Set(deployment.controllers);
  const ofReleases = [...new Set(deployment.files.map(({ version }) => issuesOf(version)))];
  const candidates = ranked.filter((issue) => ofReleases.some((issues) => issues.has(issue)));
  return candidates.flatMap((issue) => {
    const { role, hits: when } = issue;
    if (!isPredictableFromFiles(issue)) return [];
    const files = deployment.files.filter(
      (file) =>
        (role === 'controller' ? controllers.has(file) : role === file.role) &&
        isHit(issue, file, modes.get(file)!) &&
        fitsLayout(issue, file, deployment),
    );
    if (files.length === 0 || (when.beside !== undefined && !preconditions[when.beside](deployment))) return [];
    return [{ issue, files, isConditional: issue.usage !== undefined && !usageDetectors[issue.usage.id](deployment) }];
  });
}

/**
 * Whether the files can show that an issue applies. They describe only the current state, so issues of a mode change or
 * a rollback cannot be predicted.
 */
export function isPredictableFromFiles({ hits }: KnownIssue): boolean {
  return hits.during !== 'mode-change' && hits.during !== 'way-back';
}

/** A sentence that counts the known issues of the releases that the user named; null if there are none. */
export function knownIssueCountSummary(deployment: Deployment) {
  const named = applicableIssuesOf(deployment).filter(({ files }) => files.some(({ facts }) => facts.versionGiven));
  const versions = [...new Set(named.flatMap(({ files }) => files.map(({ version }) => version)))].toSorted(compare);
  const [version] = versions;
  if (version === undefined) return null;
  const has = versions.length === 1 ? t`${version} has` : t`${versions.join(t` and `)} have`;
  const text = t`${has} ${translatedCount(named.length, 'known issue')} that can affect this configuration`;
  return { text, version, worst: harmLevels[named[0]!.issue.harm] };
}

/**
 * Returns the same deployment as the release `version` would read it.
 * @param from the release that ran before, for files that do not name one
 */
export function deploymentOnRelease(
  { files, probes, workloads, auxiliaryFiles, running }: Deployment,
  version: string,
  from?: string,
): Deployment {
  const read = files.map(
    ({ facts }) => new ConfFile({ ...facts, from: facts.from ?? from, version, versionGiven: true }),
  );
  return new Deployment(read, probes, workloads, auxiliaryFiles, running);
}

const issuesByRelease = new Map<string, ReadonlySet<KnownIssue>>();

/**
 * Returns the known issues of a release. The results are cached, because comparing releases asks for the same release
 * many times.
 */
function issuesOf(version: string): ReadonlySet<KnownIssue> {
  if (!issuesByRelease.has(version))
    issuesByRelease.set(version, new Set(knownIssues().filter(({ affected }) => satisfies(version, affected))));
  return issuesByRelease.get(version)!;
}

function isHit(issue: KnownIssue, file: ConfFile, modes: readonly ReplicationMode[]): boolean {
  const { hits } = issue;
  if (!issuesOf(file.version).has(issue) || !modes.some((mode) => hits.modes.includes(mode))) return false;
  const { from } = file.facts;
  // An upgrade issue applies only when coming from an unaffected release.
  if (hits.during === 'upgrade' && (from === undefined || issuesOf(from).has(issue))) return false;
  return hasSettingsInEffect(file, hits.settings) && !(hasWorkaround(file, issue) && isWorkaroundProven(issue));
}

/**
 * Whether a broker's group has the number of replicas that the issue needs. For a server that is not a broker, any
 * group may have them.
 */
function fitsLayout({ hits }: KnownIssue, file: ConfFile, { groups }: Deployment): boolean {
  if (hits.replicas === undefined && hits.awaited === undefined) return true;
  return groups
    .filter(({ replicas }) => file.role !== 'broker' || replicas.includes(file))
    .some(({ replicas }) => {
      // A single file does not show the size of its group.
      const size = replicas.length === 1 ? Infinity : replicas.filter((replica) => !isLearner(replica)).length;
      const awaited = Math.max(...replicas.map((replica) => replicaAckRequirements(replica, size).awaited));
      return size >= (hits.replicas ?? 0) && awaited >= (hits.awaited ?? 0);
    });
}

/** Whether the file has the settings of the issue's workaround, which may only reduce the harm. */
export function hasWorkaround(file: ConfFile, { avoid }: KnownIssue): boolean {
  return avoid?.settings !== undefined && hasSettingsInEffect(file, avoid.settings);
}

const preconditions = {
  proxy: ({ files }: Deployment) => files.some(({ role }) => role === 'proxy'),
  learner: ({ controllerModeBrokers }: Deployment) =>
    controllerModeBrokers.some((broker) => broker.flag('asyncLearner')),
  'ha-probe': ({ probes }: Deployment) => probes.length > 0,
  'dashed-peer': ({ brokers }: Deployment) => brokers.flatMap(raftMembersOf).some(({ host }) => host.includes('-')),
  'small-log-files': ({ brokers }: Deployment) =>
    brokers.some((broker) => broker.number('mappedFileSizeCommitLog') <= broker.number('maxMessageSize')),
  // NameServers are upgraded first, so they run together with brokers that are still on the old release.
  'old-compressing-broker': ({ brokers }: Deployment) =>
    brokers.some((broker) => broker.flag('compressedRegister') && lt(broker.facts.from ?? broker.version, '5.0.0')),
} as const;

/** Each broker's mode and, for other servers, the modes of the deployment's brokers. */
function modesByFile({ files, brokers, groups, controllers }: Deployment): Map<ConfFile, readonly ReplicationMode[]> {
  const alone = new Set(groups.flatMap(({ replicas }) => (replicas.length === 1 ? replicas : [])));
  const modeOf = (broker: ConfFile): ReplicationMode => {
    if (inControllerMode(broker)) return 'controller';
    if (broker.flag('enableDLegerCommitLog')) return 'dledger';
    return alone.has(broker) && !impliesReplica(broker) ? 'single' : 'fixed-roles';
  };
  const around: ReplicationMode[] = brokers.length === 0 ? ['fixed-roles'] : [...new Set(brokers.map(modeOf))];
  const modes = new Map(files.map((file) => [file, file.role === 'broker' ? [modeOf(file)] : around]));
  for (const controller of controllers) modes.set(controller, ['controller']);
  return modes;
}

/**
 * Returns the masters that are treated as having no slave, although one may exist. The file of an asynchronous master
 * does not show whether it has slaves.
 */
export function loneMastersOf(deployment: Deployment): ConfFile[] {
  if (deployment.running !== null) return [];
  const modes = modesByFile(deployment);
  return deployment.brokers.filter((broker) => modes.get(broker)!.includes('single'));
}

/** The issues that these masters would have on a release only if they had slaves. */
export function issuesIfSlavesExist(masters: readonly ConfFile[], version: string): ApplicableIssue[] {
  const alone = deploymentOnRelease(new Deployment(masters), version);
  const paired = alone.with([...alone.files, ...standInReplicaConfs(alone.groups)]);
  return applicableIssuesOf(paired).filter(({ issue }) => !issue.hits.modes.includes('single'));
}

/**
 * Whether a broker's settings imply that its group has another broker. This is needed because operators often pass the
 * file of only one host.
 */
function impliesReplica(broker: ConfFile): boolean {
  return (
    broker.text('brokerRole') !== 'ASYNC_MASTER' ||
    broker.number('totalReplicas') > 1 ||
    broker.flag('enableSlaveActingMaster')
  );
}

/**
 * Whether `key` has a non-empty value. Empty values do not count, because a file made from a broker's printed settings
 * has one for each unset key.
 */
const isSet = (file: ConfFile, key: string) => file.given(key) !== undefined && file.text(key).trim() !== '';

/** Whether the file has all of these settings in effect. A number is a minimum. */
function hasSettingsInEffect(file: ConfFile, settings: KnownIssue['hits']['settings']): boolean {
  return Object.entries(settings).every(([key, wanted]) => {
    if (wanted === 'set' || wanted === 'unset') return isSet(file, key) === (wanted === 'set');
    if (wanted === 'changed') return file.changes(key);
    if (typeof wanted === 'number') return file.number(key) >= wanted;
    return file.text(key).trim() === String(wanted);
  });
}
