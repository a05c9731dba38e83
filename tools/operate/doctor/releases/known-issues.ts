import { compare, lt, satisfies } from 'semver';
import { t, translatedCount } from '../../../base/text/language.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import { harmLevels, type KnownIssue, knownIssues, type Mode } from '../../../model/known-issues/known-issue.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment, inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { membersOf } from '../../../model/deployment/raft-members.ts';
import { replicaStandIns } from '../../../model/deployment/stand-ins.ts';
import { showsUsage } from './shown-usages.ts';
import { acknowledgementsOf } from '../../../model/deployment/acknowledgements.ts';

export interface IssueHit {
  readonly issue: KnownIssue;
  readonly files: readonly ConfFile[];
  /** True if the issue needs a usage that the input does not show. */
  readonly isConditional: boolean;
}

let ranked: readonly KnownIssue[] | undefined;

/** The known issues that affect these files, most harmful first. Within one harm level, confirmed issues come first. */
export function issueHitsOf(deployment: Deployment): IssueHit[] {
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
    if (!isPredictable(issue)) return [];
    const files = deployment.files.filter(
      (file) =>
        (role === 'controller' ? controllers.has(file) : role === file.role) &&
        isHit(issue, file, modes.get(file)!) &&
        fitsLayout(issue, file, deployment),
    );
    if (files.length === 0 || (when.beside !== undefined && !preconditions[when.beside](deployment))) return [];
    return [{ issue, files, isConditional: issue.usage !== undefined && !showsUsage[issue.usage.id](deployment) }];
  });
}

/** The files describe only the current state, so a change of mode or a rollback cannot be predicted. */
export function isPredictable({ hits }: KnownIssue): boolean {
  return hits.during !== 'mode-change' && hits.during !== 'way-back';
}

/** A sentence that counts the known issues of the releases that the user named; null if there are none. */
export function issueCount(deployment: Deployment) {
  const named = issueHitsOf(deployment).filter(({ files }) => files.some(({ facts }) => facts.versionGiven));
  const versions = [...new Set(named.flatMap(({ files }) => files.map(({ version }) => version)))].toSorted(compare);
  const [version] = versions;
  if (version === undefined) return null;
  const has = versions.length === 1 ? t`${version} has` : t`${versions.join(t` and `)} have`;
  const text = t`${has} ${translatedCount(named.length, 'known issue')} that can affect this configuration`;
  return { text, version, worst: harmLevels[named[0]!.issue.harm] };
}

/**
 * The same deployment, as another release would read it.
 * @param from the release that ran before, unless the files say
 */
export function asRelease(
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

/** Comparing releases asks for the same ones many times, so the answers are kept. */
function issuesOf(version: string): ReadonlySet<KnownIssue> {
  if (!issuesByRelease.has(version))
    issuesByRelease.set(version, new Set(knownIssues().filter(({ affected }) => satisfies(version, affected))));
  return issuesByRelease.get(version)!;
}

function isHit(issue: KnownIssue, file: ConfFile, modes: readonly Mode[]): boolean {
  const { hits } = issue;
  if (!issuesOf(file.version).has(issue) || !modes.some((mode) => hits.modes.includes(mode))) return false;
  const { from } = file.facts;
  // An upgrade issue applies only when coming from an unaffected release.
  if (hits.during === 'upgrade' && (from === undefined || issuesOf(from).has(issue))) return false;
  return holds(file, hits.settings) && !(hasWorkaround(file, issue) && isWorkaroundProven(issue));
}

/** Whether the broker's group, or any group for another server, has the replicas that the issue needs. */
function fitsLayout({ hits }: KnownIssue, file: ConfFile, { groups }: Deployment): boolean {
  if (hits.replicas === undefined && hits.awaited === undefined) return true;
  return groups
    .filter(({ replicas }) => file.role !== 'broker' || replicas.includes(file))
    .some(({ replicas }) => {
      // A single file does not show the size of its group.
      const size = replicas.length === 1 ? Infinity : replicas.filter((replica) => !isLearner(replica)).length;
      const awaited = Math.max(...replicas.map((replica) => acknowledgementsOf(replica, size).awaited));
      return size >= (hits.replicas ?? 0) && awaited >= (hits.awaited ?? 0);
    });
}

/** Whether the file has the settings of the issue's workaround, which may only reduce the harm. */
export function hasWorkaround(file: ConfFile, { avoid }: KnownIssue): boolean {
  return avoid?.settings !== undefined && holds(file, avoid.settings);
}

const preconditions = {
  proxy: ({ files }: Deployment) => files.some(({ role }) => role === 'proxy'),
  learner: ({ controllerModeBrokers }: Deployment) =>
    controllerModeBrokers.some((broker) => broker.flag('asyncLearner')),
  'ha-probe': ({ probes }: Deployment) => probes.length > 0,
  'dashed-peer': ({ brokers }: Deployment) => brokers.flatMap(membersOf).some(({ host }) => host.includes('-')),
  'small-log-files': ({ brokers }: Deployment) =>
    brokers.some((broker) => broker.number('mappedFileSizeCommitLog') <= broker.number('maxMessageSize')),
  // NameServers are upgraded first, so they meet the release that the brokers come from.
  'old-compressing-broker': ({ brokers }: Deployment) =>
    brokers.some((broker) => broker.flag('compressedRegister') && lt(broker.facts.from ?? broker.version, '5.0.0')),
} as const;

/** Each broker's mode and, for other servers, the modes of the deployment's brokers. */
function modesByFile({ files, brokers, groups, controllers }: Deployment): Map<ConfFile, readonly Mode[]> {
  const alone = new Set(groups.flatMap(({ replicas }) => (replicas.length === 1 ? replicas : [])));
  const modeOf = (broker: ConfFile): Mode => {
    if (inControllerMode(broker)) return 'controller';
    if (broker.flag('enableDLegerCommitLog')) return 'dledger';
    return alone.has(broker) && !impliesReplica(broker) ? 'single' : 'fixed-roles';
  };
  const around: Mode[] = brokers.length === 0 ? ['fixed-roles'] : [...new Set(brokers.map(modeOf))];
  const modes = new Map(files.map((file) => [file, file.role === 'broker' ? [modeOf(file)] : around]));
  for (const controller of controllers) modes.set(controller, ['controller']);
  return modes;
}

/** The brokers that count as single although a slave can exist: an asynchronous master's file does not mention it. */
export function loneMastersOf(deployment: Deployment): ConfFile[] {
  if (deployment.running !== null) return [];
  const modes = modesByFile(deployment);
  return deployment.brokers.filter((broker) => modes.get(broker)!.includes('single'));
}

/** The issues that these masters would have on a release only if they had slaves. */
export function hitsWithSlaves(masters: readonly ConfFile[], version: string): IssueHit[] {
  const alone = asRelease(new Deployment(masters), version);
  const paired = alone.with([...alone.files, ...replicaStandIns(alone.groups)]);
  return issueHitsOf(paired).filter(({ issue }) => !issue.hits.modes.includes('single'));
}

/** Operators often pass the file of only one host, so the settings must show that its group has another broker. */
function impliesReplica(broker: ConfFile): boolean {
  return (
    broker.text('brokerRole') !== 'ASYNC_MASTER' ||
    broker.number('totalReplicas') > 1 ||
    broker.flag('enableSlaveActingMaster')
  );
}

/** A file made from a broker's printed settings has an empty value for each unset key. */
const isSet = (file: ConfFile, key: string) => file.given(key) !== undefined && file.text(key).trim() !== '';

/** Whether the file has all of these settings in effect. A number is a minimum. */
function holds(file: ConfFile, settings: KnownIssue['hits']['settings']): boolean {
  return Object.entries(settings).every(([key, wanted]) => {
    if (wanted === 'set' || wanted === 'unset') return isSet(file, key) === (wanted === 'set');
    if (wanted === 'changed') return file.changes(key);
    if (typeof wanted === 'number') return file.number(key) >= wanted;
    return file.text(key).trim() === String(wanted);
  });
}
