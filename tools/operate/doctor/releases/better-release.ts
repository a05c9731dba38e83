import path from 'node:path';
import { gte, lt, major } from 'semver';
import { t } from '../../../base/text/language.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { switchlabCommand, shellQuoted } from '../../../base/text/own-command.ts';
import { resolveUserPath, userFolder } from '../../../base/paths/user-folder.ts';
import { type Layout, measuredChoices } from '../../../model/known-issues/failovers.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isServerAddress } from '../place-text.ts';
import { cautionsAbout, caveatsOf, issueClause, moveText, uncapitalized, usageWarningsOf } from './caveats.ts';
import { asRelease, hasWorkaround, issueHitsOf } from './known-issues.ts';
import { classOf, compareHarm, graveIssues, isKeptDespiteRank, issuesOnlyIn, leastHarmful } from './ranking.ts';
import type { ReleaseHits, Settings } from './release-hits.ts';

/**
 * The known issues of `from` and each later release for these files, newest first. Releases without controller mode are
 * omitted if the brokers use it.
 * @param present the files as they are now, if `deployment` has them after a change of mode
 */
export function laterReleases(deployment: Deployment, from: string, present = deployment): ReleaseHits[] {
  const listed = listedReleases().filter((version) => gte(version, from));
  // The list omits old releases that are no longer recommended, but the user may still run one.
  const later = listed.includes(from) || !tabledReleases.includes(from) ? listed : [...listed, from];
  return hitsOfReleases(deployment, later, from, present);
}

/**
 * `laterReleases`, followed by the older releases of the same major version. One that ignores a setting of the files is omitted:
 * it lacks the issues of a feature only because it lacks the feature.
 */
export function comparedReleases(deployment: Deployment, from: string, present = deployment): ReleaseHits[] {
  const used = asRelease(deployment, from).files.map((file) =>
    file.facts.pairs.flatMap(({ key }) => (file.changes(key) ? [key] : [])),
  );
  const hasAllKeys = (version: string) =>
    asRelease(deployment, version).files.every(({ keys }, i) => used[i]!.every((key) => keys.has(key)));
  const older = listedReleases().filter((one) => lt(one, from) && major(one) === major(from) && hasAllKeys(one));
  return [
    ...laterReleases(deployment, from, present),
    ...hitsOfReleases(deployment, older, from, present).map(asOlder),
  ];
}

const asOlder = (release: ReleaseHits): ReleaseHits => ({ ...release, isOlder: true });

function hitsOfReleases(
  deployment: Deployment,
  versions: readonly string[],
  from: string,
  present = deployment,
): ReleaseHits[] {
  const running = formerRelease(deployment) ?? from;
  const current = { version: running, hits: issueHitsOf(asRelease(present, running)) };
  const unsafeMeasured = [...new Set(measuredChoices().map(({ release }) => release))].filter(
    (version) => graveIssues({ version, hits: issueHitsOf(asRelease(deployment, version, from)) }).length > 0,
  );
  const switches = deployment.controllerModeBrokers.length > 0;
  const fewestReplicas = fewestReplicasOf(deployment);
  return versions.flatMap((version) => {
    const read = asRelease(deployment, version, from);
    if (switches && read.controllerModeBrokers.length === 0) return [];
    const hits = issueHitsOf(read);
    const open = hits.filter(({ issue, files }) => !files.every((file) => hasWorkaround(file, issue)));
    // Without a spare replica, a higher minimum would stop the writes after every failover.
    const affordable = open
      .map(({ issue }) => issue.avoid?.settings)
      .filter((one) => Number(one?.minInSyncReplicas ?? 0) < fewestReplicas);
    const settings = Object.assign({}, ...affordable) as Settings;
    const layout = switches ? layoutOf(read, settings, fewestReplicas) : undefined;
    return [{ version, hits, settings, layout, current, unsafeMeasured }];
  });
}

/** The release before the upgrade that is being checked; null if there is none. */
const formerRelease = ({ files }: Deployment) =>
  files.find(({ facts }) => facts.from !== undefined)?.facts.from ?? null;

function layoutOf({ controllerModeBrokers }: Deployment, advised: Settings, replicas: number): Layout | null {
  const brokers = controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner'));
  if (!brokers.every((broker) => broker.flag('allAckInSyncStateSet'))) return null;
  const requires = (count: number) =>
    brokers.every((broker) => (advised.minInSyncReplicas ?? broker.number('minInSyncReplicas')) === count);
  if (requires(2)) return replicas >= 3 ? 'three' : null;
  return requires(1) && replicas === 2 ? 'pair' : null;
}

function fewestReplicasOf({ groups, controllerModeBrokers }: Deployment): number {
  const electable = new Set(controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner')));
  return Math.min(
    ...groups.map(({ replicas }) => replicas.filter((one) => electable.has(one)).length).filter((size) => size > 0),
  );
}

/** `5.5.1 with minInSyncReplicas = 2`. */
export function releaseText({ version, settings }: ReleaseHits): string {
  const set = Object.entries(settings).map(([key, value]) => `${key} = ${value}`);
  return set.length === 0 ? version : version + t` with ${set.join(t` and `)}`;
}

/** Whether the deployment has controllers that no broker uses yet, which indicates a migration to controller mode. */
export function entersControllerMode({ controllers, brokers, controllerModeBrokers }: Deployment): boolean {
  return controllers.length > 0 && brokers.length > 0 && controllerModeBrokers.length === 0;
}

/** Follows advice for a cluster that is not in controller mode, because that mode has other known issues. */
export const otherModeText = 'Controller mode can need another release: add --goal controller-mode.';

export const pointlessMoveText = 'the release that ranks best removes none of its confirmed issues, and adds data loss';

/** Recommends a release in place of `version`. */
export function releaseAdvice(
  deployment: Deployment,
  version: string,
  all = comparedReleases(deployment, version),
): string {
  const compared = `${releasesCommand(deployment, version)} compares the releases.`;
  // The right release then depends on the files after the migration, which only `releases` derives.
  if (entersControllerMode(deployment))
    return `${releasesCommand(deployment, version)} recommends a release for controller mode.`;
  const [best, present] = [leastHarmful(all), all.find((one) => one.version === version)];
  const otherMode = deployment.controllerModeBrokers.length > 0 ? '' : ` ${otherModeText}`;
  if (best !== undefined && isKeptDespiteRank(best, all))
    return `Stay with ${releaseText(best)}: ${pointlessMoveText}.${caveatsOf(best)} ${compared}${otherMode}`;
  if (best === undefined || present === undefined || compareHarm(best, present) >= 0)
    return `No later release ranks better for this configuration.${present ? caveatsOf(present) : ''} ${compared}${otherMode}`;
  return `Use ${releaseText(best)}: it ranks best for this configuration.${caveatsOf(best)} ${compared}${otherMode}`;
}

/**
 * The sentences that must follow a remedy which names the release `named`. Each begins with a space.
 * @param all the result of `comparedReleases`
 */
export function releaseCautions(deployment: Deployment, named: string, all: readonly ReleaseHits[]): string {
  const best = leastHarmful(all);
  if (best === undefined) return '';
  if (entersControllerMode(deployment))
    return ` ${named} may not suit controller mode: the releases command recommends a release for it.`;
  const release =
    all.find(({ version }) => version === named) ?? hitsOfReleases(deployment, [named], best.current.version)[0];
  return release === undefined ? '' : cautionsAbout(release, best);
}

export function releasesCommand(deployment: Deployment, version: string): string {
  return switchlabCommand('releases', `${folderOf(deployment)} --from ${version}`);
}

export interface UpgradeVerdict {
  readonly text: string;
  readonly isAdvisedAgainst: boolean;
}

/**
 * Advises for or against upgrading to `version`. It advises against if a better release avoids a grave issue, or a new one
 * that was observed to lose messages or to grant unauthorized access. Besides `releases`, the running release and older ones count.
 */
export function upgradeVerdict(
  deployment: Deployment,
  version: string,
  releases: readonly ReleaseHits[] = laterReleases(deployment, version),
): UpgradeVerdict {
  const from = formerRelease(deployment);
  const wanted = releases.find((one) => one.version === version);
  if (wanted === undefined) return noObjection(t`Switchlab has no data on the known issues of ${version}.`);
  const best = leastHarmful([...releases, ...(from === null ? [] : alternativesTo(wanted, deployment, from))])!;
  const needs = Object.keys(wanted.settings).length === 0 ? '' : t` Use ${releaseText(wanted)}.`;
  if (compareHarm(best, wanted) === 0)
    return noObjection(
      t`No later release ranks better for this configuration than ${version}.${needs}${caveatsOf(wanted)}`,
    );
  const isPresent = (issue: KnownIssue) => from !== null && wanted.current.hits.some((hit) => hit.issue === issue);
  const grave = graveIssues(wanted);
  const worst = issuesOnlyIn(wanted, best).find(
    (issue) =>
      grave.includes(issue) || (['data loss', 'security'].includes(classOf(issue, wanted)) && !isPresent(issue)),
  );
  const advice =
    (best.version === from ? t`Stay with ${releaseText(best)}.` : t`Use ${releaseText(best)}.`) + caveatsOf(best);
  if (worst === undefined) {
    const acceptable = t`${version} is acceptable, but ${best.version} ranks better for this configuration.`;
    return noObjection([acceptable, moveText(wanted) ?? [], usageWarningsOf(wanted), advice].flat().join(' '));
  }
  const title = issueClause(worst);
  const isNotNew = from !== null && isPresent(worst);
  const already = isNotNew ? t` ${from}, which you run now, has this issue too.` : '';
  // Where only a downgrade avoids the issue, the upgrade is still better than staying.
  if (isNotNew && lt(best.version, from))
    return noObjection(t`${version} does not fix this: ${title}${already} To avoid it, ${uncapitalized(advice)}`);
  return {
    text: t`Do not upgrade to ${version} with these files: ${title}${already} ${advice}`,
    isAdvisedAgainst: true,
  };
}

const noObjection = (text: string): UpgradeVerdict => ({ text, isAdvisedAgainst: false });

/**
 * The running release and older ones. Staying competes with the upgrades only if it avoids a grave issue of the wanted release,
 * or if the upgrade only adds issues.
 */
function alternativesTo(wanted: ReleaseHits, deployment: Deployment, from: string): ReleaseHits[] {
  if (!lt(from, wanted.version) || major(from) !== major(wanted.version)) return [];
  return comparedReleases(deployment, from).filter((one) =>
    one.version === from ? leastHarmful([wanted, asOlder(one)]) !== wanted : one.isOlder === true,
  );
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
