import path from 'node:path';
import { gte, lt, major } from 'semver';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import { switchlabCommand, shellQuoted } from '../../../base/text/own-command.ts';
import { resolveUserPath, userFolder } from '../../../base/paths/user-folder.ts';
import type { Layout } from '../../../model/known-issues/failovers.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isServerAddress } from '../place-text.ts';
import { asRelease, hasWorkaround, issueHitsOf } from './known-issues.ts';
import { advisedSettingsOf, upgradedTo, withRunbookSettings } from './upgraded-files.ts';
import type { ReleaseHits, Settings } from './release-hits.ts';

/**
 * The known issues of `from` and each later release for these files, newest first. Releases without controller mode are
 * omitted if the brokers use it.
 * @param present the files as they are now, if `deployment` has them after a change of mode
 */
export function laterReleases(deployment: Deployment, from: string, present = deployment): ReleaseHits[] {
  const listed = listedReleases().filter((version) => gte(version, from));
  // The list omits some old releases, but the user may still run one.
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
  const older = listedReleases().filter(
    (release) => lt(release, from) && major(release) === major(from) && hasAllKeys(release),
  );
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
  const current = { version: from, hits: issueHitsOf(asRelease(present, from)) };
  const switches = deployment.controllerModeBrokers.length > 0;
  const entersMode = switches && asRelease(present, from).controllerModeBrokers.length === 0;
  const fewestReplicas = fewestReplicasOf(deployment);
  return versions.flatMap((version) => {
    const { upgraded: read, migrations } = upgradedTo(deployment, version, from);
    if (switches && read.controllerModeBrokers.length === 0) return [];
    const found = issueHitsOf(read);
    const open = found.filter(({ issue, files }) => !files.every((file) => hasWorkaround(file, issue)));
    // Without a spare replica, a higher minimum would stop the writes after every failover.
    const affordable = open
      .map(({ issue }) => issue.avoid?.settings)
      .filter((avoidance) => Number(avoidance?.minInSyncReplicas ?? 0) < fewestReplicas);
    const settings = Object.assign({}, ...affordable) as Settings;
    const lacksSyncFlush = read.controllerModeBrokers.some((broker) => broker.text('flushDiskType') !== 'SYNC_FLUSH');
    const hasRunbook = version !== from || entersMode;
    const advised = hasRunbook ? advisedSettingsOf({ settings, lacksSyncFlush }) : {};
    const { changed, added: assumed } = withRunbookSettings(read, advised);
    const hits = changed === read ? found : issueHitsOf(changed);
    const layout = layoutOf(changed);
    return [{ version, hits, settings, assumed, layout, current, migrations, lacksSyncFlush }];
  });
}

/** The measured layout that the files have. Null if none, and undefined outside controller mode. */
export function layoutOf(deployment: Deployment): Layout | null | undefined {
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
export const unsavedFolder = 'running-conf/';

function folderOf({ files }: Deployment): string {
  if (files.some((file) => isServerAddress(file.path))) return unsavedFolder;
  return shellQuoted(files.length === 1 ? files[0]!.path : commonFolder(files));
}

/** The innermost folder that contains all of these files, of which there must be at least one. */
export function commonFolder(files: Deployment['files']): string {
  const parts = files.map((file) => path.dirname(resolveUserPath(file.path)).split(path.sep));
  const differs = parts[0]!.findIndex((part, i) => parts.some((otherParts) => otherParts[i] !== part));
  const folder = parts[0]!.slice(0, differs === -1 ? undefined : differs).join(path.sep) || path.sep;
  return path.relative(userFolder(), folder) || '.';
}
