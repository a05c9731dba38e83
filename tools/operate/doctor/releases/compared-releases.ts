import path from 'node:path';
import { gte, lt, major } from 'semver';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { switchlabCommand, shellQuoted } from '../../../base/text/own-command.ts';
import { resolveUserPath, userWorkingFolder } from '../../../base/paths/user-folder.ts';
import type { MeasuredLayout } from '../../../model/known-issues/failovers.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isServerAddress } from '../place-text.ts';
import { deploymentOnRelease, hasWorkaround, applicableIssuesOf } from './known-issues.ts';
import { advisedSettingsOf, predictUpgradedDeployment, withRunbookSettings } from './upgraded-files.ts';
import type { ReleaseIssues, AdvisedSettings } from './release-hits.ts';

/**
 * The known issues of `from` and each later release for these files, newest first. Releases without controller mode are
 * omitted if the brokers use it.
 * @param present the files as they are now, if `deployment` has them after a change of mode
 */
export function issuesOfLaterReleases(deployment: Deployment, from: string, present = deployment): ReleaseIssues[] {
  const listed = listedReleases().filter((version) => gte(version, from));
  // The list omits some old releases, but the user may still run one.
  const later = listed.includes(from) || !tabledReleases.includes(from) ? listed : [...listed, from];
  return hitsOfReleases(deployment, later, from, present);
}

/**
 * Returns the result of `issuesOfLaterReleases`, followed by the older releases of the same major version. An older
 * release that ignores a setting in the files is omitted, because it avoids a feature's issues only by lacking the
 * feature.
 */
export function issuesOfComparedReleases(deployment: Deployment, from: string, present = deployment): ReleaseIssues[] {
  const used = deploymentOnRelease(deployment, from).files.map((file) =>
    file.facts.pairs.flatMap(({ key }) => (file.changes(key) ? [key] : [])),
  );
  const hasAllKeys = (version: string) =>
    deploymentOnRelease(deployment, version).files.every(({ keys }, i) => used[i]!.every((key) => keys.has(key)));
  const older = listedReleases().filter(
    (release) => lt(release, from) && major(release) === major(from) && hasAllKeys(release),
  );
  return [
    ...issuesOfLaterReleases(deployment, from, present),
    ...hitsOfReleases(deployment, older, from, present).map(asOlder),
  ];
}

const asOlder = (release: ReleaseIssues): ReleaseIssues => ({ ...release, isOlder: true });

function hitsOfReleases(
  deployment: Deployment,
  versions: readonly string[],
  from: string,
  present = deployment,
): ReleaseIssues[] {
  const current = { version: from, hits: applicableIssuesOf(deploymentOnRelease(present, from)) };
  const switches = deployment.controllerModeBrokers.length > 0;
  const entersMode = switches && deploymentOnRelease(present, from).controllerModeBrokers.length === 0;
  const fewestReplicas = fewestReplicasOf(deployment);
  return versions.flatMap((version) => {
    const { upgraded: read, migrations } = predictUpgradedDeployment(deployment, version, from);
    if (switches && read.controllerModeBrokers.length === 0) return [];
    const found = applicableIssuesOf(read);
    const open = found.filter(({ issue, files }) => !files.every((file) => hasWorkaround(file, issue)));
    // Advise a higher minInSyncReplicas only if every group has a spare replica. Otherwise writes would stop after
    // every failover.
    const affordable = open
      .map(({ issue }) => issue.avoid?.settings)
      .filter((avoidance) => Number(avoidance?.minInSyncReplicas ?? 0) < fewestReplicas);
    const settings = Object.assign({}, ...affordable) as AdvisedSettings;
    const lacksSyncFlush = read.controllerModeBrokers.some((broker) => broker.text('flushDiskType') !== 'SYNC_FLUSH');
    const hasRunbook = version !== from || entersMode;
    const advised = hasRunbook ? advisedSettingsOf({ settings, lacksSyncFlush }) : {};
    const { changed, added: assumed } = withRunbookSettings(read, advised);
    const hits = changed === read ? found : applicableIssuesOf(changed);
    const layout = measuredLayoutOf(changed);
    return [{ version, hits, settings, assumed, layout, current, migrations, lacksSyncFlush }];
  });
}

/**
 * Returns the layout of the failover measurements that the files match. Returns null if they match none, and undefined
 * if no broker is in controller mode.
 */
export function measuredLayoutOf(deployment: Deployment): MeasuredLayout | null | undefined {
  if (deployment.controllerModeBrokers.length === 0) return undefined;
  const brokers = deployment.controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner'));
  if (!brokers.every((broker) => broker.flag('allAckInSyncStateSet'))) return null;
  const replicas = fewestReplicasOf(deployment);
  const requires = (count: number) => brokers.every((broker) => broker.number('minInSyncReplicas') === count);
  if (requires(2)) return replicas >= 3 ? 'three' : null;
  return requires(1) && replicas === 2 ? 'pair' : null;
}

function fewestReplicasOf({ groups, controllerModeBrokers }: Deployment): number {
  const electable = new Set(controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner')));
  return Math.min(
    ...groups
      .map(({ replicas }) => replicas.filter((replica) => electable.has(replica)).length)
      .filter((size) => size > 0),
  );
}

export function releasesCommand(deployment: Deployment, version: string): string {
  return switchlabCommand('releases', `${folderOf(deployment)} --from ${version}`);
}

/** The folder suggested for saving a running cluster's settings. */
export const suggestedSaveFolder = 'running-conf/';

function folderOf({ files }: Deployment): string {
  if (files.some((file) => isServerAddress(file.path))) return suggestedSaveFolder;
  return shellQuoted(files.length === 1 ? files[0]!.path : commonFolder(files));
}

/** The innermost folder that contains all of these files, of which there must be at least one. */
export function commonFolder(files: Deployment['files']): string {
  const parts = files.map((file) => path.dirname(resolveUserPath(file.path)).split(path.sep));
  const differs = parts[0]!.findIndex((part, i) => parts.some((otherParts) => otherParts[i] !== part));
  const folder = parts[0]!.slice(0, differs === -1 ? undefined : differs).join(path.sep) || path.sep;
  return path.relative(userWorkingFolder(), folder) || '.';
}
