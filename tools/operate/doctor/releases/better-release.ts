import path from 'node:path';
import { gte } from 'semver';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { switchlabCommand, shellQuoted } from '../../../base/text/own-command.ts';
import { resolveUserPath, userFolder } from '../../../base/paths/user-folder.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { twoReplicaCaveat } from '../analysis/pair-cost.ts';
import { isServerAddress } from '../place-text.ts';
import { asRelease, type IssueHit, issueHitsOf } from './known-issues.ts';
import { classOf, compareHarm, issuesOnlyIn, leastHarmful } from './ranking.ts';

type Settings = NonNullable<NonNullable<KnownIssue['avoid']>['settings']>;

export interface ReleaseHits {
  readonly version: string;
  readonly hits: readonly IssueHit[];
  /** The settings that work around some of the issues. */
  readonly settings: Settings;
  /** The number of brokers that can be in sync in the smallest group in controller mode; Infinity without such a group. */
  readonly fewestReplicas: number;
}

/**
 * The known issues of `from` and each later release for these files, newest first. Releases without controller mode are
 * omitted if the brokers use it.
 */
export function laterReleases(deployment: Deployment, from: string): ReleaseHits[] {
  const listed = listedReleases().filter((version) => gte(version, from));
  // The list omits old releases that are no longer recommended, but the user may still run one.
  const later = listed.includes(from) || !tabledReleases.includes(from) ? listed : [...listed, from];
  const switches = deployment.controllerModeBrokers.length > 0;
  const fewestReplicas = fewestReplicasOf(deployment);
  return later.flatMap((version) => {
    const read = asRelease(deployment, version, from);
    if (switches && read.controllerModeBrokers.length === 0) return [];
    const hits = issueHitsOf(read);
    const settings = Object.assign({}, ...hits.map(({ issue }) => issue.avoid?.settings)) as Settings;
    return [{ version, hits, settings, fewestReplicas }];
  });
}

function fewestReplicasOf({ groups, controllerModeBrokers }: Deployment): number {
  const electable = new Set(controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner')));
  return Math.min(
    ...groups.map(({ replicas }) => replicas.filter((one) => electable.has(one)).length).filter((size) => size > 0),
  );
}

/** `5.5.1 with minInSyncReplicas = 2`, and what that setting costs a group without a spare replica. */
export function releaseText({ version, settings, fewestReplicas }: ReleaseHits): string {
  const set = Object.entries(settings).map(([key, value]) => `${key} = ${value}`);
  if (set.length === 0) return version;
  const text = `${version} with ${set.join(' and ')}`;
  if (fewestReplicas > Number(settings.minInSyncReplicas ?? 0)) return text;
  return `${text} (${fewestReplicas === 1 ? `a single broker refuses all writes with that setting; ${twoReplicaCaveat}` : twoReplicaCaveat})`;
}

/** Whether the deployment has controllers that no broker uses yet, which indicates a migration to controller mode. */
export function entersControllerMode({ controllers, brokers, controllerModeBrokers }: Deployment): boolean {
  return controllers.length > 0 && brokers.length > 0 && controllerModeBrokers.length === 0;
}

/** Recommends a release in place of `version`. Remedies must not name a release themselves. */
export function releaseAdvice(deployment: Deployment, version: string): string {
  const compared = `${releasesCommand(deployment, version)} compares the releases.`;
  // The right release then depends on the files after the migration, which only `releases` derives.
  if (entersControllerMode(deployment))
    return `${releasesCommand(deployment, version)} recommends a release for controller mode.`;
  const later = laterReleases(deployment, version);
  const [best, present] = [leastHarmful(later), later.find((one) => one.version === version)];
  const otherMode = gte(version, '5.0.0')
    ? ''
    : ' Controller mode needs 5.x, and rehearse recommends a release for it.';
  if (best === undefined || present === undefined || compareHarm(best, present) >= 0)
    return `No later release ranks better for this configuration.${otherMode} ${compared}`;
  return `Use ${releaseText(best)}: it ranks best for this configuration. ${compared}`;
}

export function releasesCommand(deployment: Deployment, version: string): string {
  return switchlabCommand('releases', `${folderOf(deployment)} --from ${version}`);
}

/**
 * Advises for or against upgrading to `version`. It advises against if a better one of `releases` avoids an issue that
 * always occurs, or that was observed to lose messages or to grant unauthorized access.
 */
export function upgradeVerdict(
  deployment: Deployment,
  version: string,
  releases: readonly ReleaseHits[] = laterReleases(deployment, version),
): string {
  const [best, wanted] = [leastHarmful(releases), releases.find((one) => one.version === version)];
  if (best === undefined || wanted === undefined) return `Switchlab has no data on the known issues of ${version}.`;
  const needs = Object.keys(wanted.settings).length === 0 ? '' : ` Use ${releaseText(wanted)}.`;
  if (compareHarm(best, wanted) >= 0)
    return `No later release ranks better for this configuration than ${version}.${needs}`;
  const worst = issuesOnlyIn(wanted, best).find((issue) =>
    ['always', 'data loss', 'security'].includes(classOf(issue)),
  );
  const advice = `Use ${releaseText(best)}.`;
  if (worst === undefined)
    return `${version} is acceptable, but ${best.version} ranks better for this configuration. ${advice}`;
  const title = titleWithEvidence(worst);
  const from = deployment.files.find(({ role }) => role === worst.role)?.facts.from;
  const isNotNew = from != null && issueHitsOf(asRelease(deployment, from)).some(({ issue }) => issue === worst);
  const already = isNotNew ? ` ${from}, which you run now, has this issue too.` : '';
  return `Do not upgrade to ${version} with these files: ${title[0]!.toLowerCase()}${title.slice(1)}${already} ${advice}`;
}

/** The folder suggested for saving a running cluster's settings. */
export const unsavedFolder = 'running-conf/';

function folderOf({ files }: Deployment): string {
  if (files.some((file) => isServerAddress(file.path))) return unsavedFolder;
  const [first, ...others] = files.map((file) => file.path);
  if (others.length === 0) return shellQuoted(first!);
  const parts = [first!, ...others].map((file) => path.dirname(resolveUserPath(file)).split(path.sep));
  const differs = parts[0]!.findIndex((part, i) => parts.some((own) => own[i] !== part));
  const folder = parts[0]!.slice(0, differs === -1 ? undefined : differs).join(path.sep) || path.sep;
  return shellQuoted(path.relative(userFolder(), folder) || '.');
}
