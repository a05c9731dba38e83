// Detects the ways in which stopping or replacing a container loses its data.

import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { isHomeAssumed } from '../../../../model/deployment/assumptions.ts';
import { isPathWithin, mountContaining } from '../../../../model/deployment/place-on-machine.ts';
import { unknownSourcesOfOption } from '../../../../model/deployment/platforms/jvm-options.ts';
import type { Mount } from '../../../../model/deployment/platforms/workload.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { isUpgraded } from '../../plan/steps-on.ts';
import { sourceLines } from '../../platforms/source-texts.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { dataFolders, type StoreOwner, storeOwnersIn } from './store-owners.ts';
import { storeFolderKey } from '../../../../model/deployment/data-paths.ts';

const unmounted = () => t`this data is not on a volume, and is deleted with its container`;
const drain = () => t`Let consumers read all its messages, and mount a volume there.`;
const nameVolume = () =>
  t`Find the volume's name with docker inspect, and write it in front of the path, as in -v NAME:/path.`;

/**
 * For each way in which a container can lose its data: a text that says what happens to the data, and a text that says
 * how to prevent it.
 */
const losses = () =>
  ({
    'in container': [
      unmounted(),
      t`For one container at a time: stop it, copy the folder out with docker cp, and mount the copy at the same path.`,
    ],
    'in pod': [unmounted(), drain()],
    'gone at stop': [
      t`this data is in memory or in a container with --rm, and is deleted as soon as the container stops`,
      t`Do not stop it yet. ${drain()}`,
    ],
    relative: [
      t`this data is at a relative path, below the image's working folder, which no volume keeps across images`,
      t`Find the folder in the container, put it on a volume, and write its absolute path into the configuration.`,
    ],
    anonymous: [t`this data is on an anonymous volume, and the new container gets another, empty one`, nameVolume()],
    'anonymous, removed': [
      t`this data is on an anonymous volume, which Docker deletes when it stops a container with --rm`,
      t`Before you stop it, keep the volume in use with docker create --volumes-from CONTAINER IMAGE. ${nameVolume()}`,
    ],
    'computed source': [
      t`the name of this volume or host folder depends on the release or on each run of the script, so the new container may get an empty one`,
      t`Write the name that docker inspect shows for the running container into the file.`,
    ],
    'per pod': [
      t`this data is on an inline CSI volume or in a folder that is named after its pod, and a recreated pod may get an empty one`,
      t`Let consumers read all its messages, and mount a volume claim there, without such a subPathExpr.`,
    ],
    'claim deleted': [
      t`the steps scale down a StatefulSet with whenScaled: Delete, which deletes the volume claim with this data`,
      t`Set whenScaled to Retain and apply the manifest first, as the preparation shows.`,
    ],
  }) as const;

type Loss = keyof ReturnType<typeof losses>;

export const volumeLossDangers = (files: PlannedFiles): string[] =>
  lossTexts(files, (loss) => loss !== 'claim deleted');

/** A deleted claim is no reason to refuse the runbook, because its preparation prevents that. */
export const deletedClaimDecisions = (files: PlannedFiles): string[] =>
  lossTexts(files, (loss) => loss === 'claim deleted');

function lossTexts(files: PlannedFiles, isWanted: (loss: Loss) => boolean): string[] {
  const found = storeOwnersIn(files).flatMap((keeper) => {
    if (keeper.server.container === null) return [];
    const isSwitched = isUpgraded(files.script, keeper.member);
    const lost = dataPlaces(keeper).flatMap(({ folder, mount }) => {
      const loss = lossOf(folder, mount, keeper, isSwitched);
      return loss === null || !isWanted(loss) ? [] : [{ folder, loss, keeper, ...homeDoubts(folder, keeper) }];
    });
    return [...Map.groupBy(lost, ({ loss }) => loss).values()].map(([first]) => first!);
  });
  const byAdvice = Map.groupBy(
    found,
    (finding) => `${finding.isAssumed} ${finding.unseen.length > 0} ${finding.keeper.member.joins} ${finding.loss}`,
  );
  return [...byAdvice.values()].map((sameAdvice) => {
    const { loss, keeper, isAssumed: isGuess } = sameAdvice[0]!;
    const places = sameAdvice.map((finding) => `${finding.keeper.member.labels.name} (${finding.folder})`).join(', ');
    const unseen = [...new Set(sameAdvice.flatMap((finding) => finding.unseen))].join(', ');
    const doubt = t`This assumes that -Duser.home is not set in ${unseen}. First run "env" in the container; if it shows that option, add it to your files and rehearse again.`;
    const danger = `${losses()[loss][0]}: ${places}.${unseen === '' ? '' : ` ${doubt}`}`;
    const remedy =
      keeper.member.joins && loss !== 'claim deleted' ? t`Mount a persistent volume there.` : losses()[loss][1];
    if (!isGuess && loss === 'claim deleted') return t`Before step 1: ${danger} ${remedy}`;
    return isGuess
      ? t`Assuming that the image has the home folder of apache/rocketmq, ${danger} Run "echo $HOME" in the container. Only if it prints /home/rocketmq: ${remedy}`
      : t`Do not begin yet: ${danger} ${remedy}`;
  });
}

export function dataMounts(keeper: StoreOwner): Mount[] {
  return dataPlaces(keeper).flatMap(({ mount }) => mount ?? []);
}

/**
 * Returns each data folder with its mount, and each mount inside a data folder. If the home folder is unknown, mounts
 * are matched by name.
 */
function dataPlaces(keeper: StoreOwner): { folder: string; mount: Mount | undefined }[] {
  const { mounts = [] } = keeper.server.container?.workload ?? {};
  const placed = (mount: Mount) => ({ folder: mount.target, mount });
  return dataFolders(keeper).flatMap((folder) => {
    if (folder.startsWith('~'))
      return mounts.filter(({ target }) => `${target}/`.includes(`${folder.slice(1)}/`)).map(placed);
    const inside = mounts.filter(({ target }) => target !== folder && isPathWithin(target, folder));
    return [{ folder, mount: mountContaining(folder, mounts) }].concat(inside.map(placed));
  });
}

function lossOf(folder: string, mount: Mount | undefined, keeper: StoreOwner, isSwitched: boolean): Loss | null {
  const { pods, docker } = keeper.server.container!.workload;
  if (!path.posix.isAbsolute(folder)) return folder.includes('$') ? null : 'relative';
  if (pods !== undefined) {
    if (mount === undefined || mount.kind === 'scratch') return 'in pod';
    if (mount.isPerPod) return 'per pod';
    const isDeleted =
      mount.isClaimOfSet && pods.deletesClaims !== undefined && platformOfMember(keeper.member)!.scalesDown;
    return isDeleted ? 'claim deleted' : null;
  }
  const { compose, isRemovedOnStop } = docker!;
  if (mount === undefined) return isRemovedOnStop ? 'gone at stop' : 'in container';
  if (mount.kind === 'scratch') return 'gone at stop';
  // Compose gives a recreated container the anonymous volumes of the old one.
  if (mount.source === '') return compose !== undefined ? null : isRemovedOnStop ? 'anonymous, removed' : 'anonymous';
  return compose === undefined && isComputed(mount, keeper, isSwitched) ? 'computed source' : null;
}

/**
 * Whether a script derives a mount's source from the time, a random value, or the variable that holds the image tag.
 */
function isComputed({ path: file, line, source }: Mount, { server }: StoreOwner, isSwitched: boolean): boolean {
  if (/(\$\(|`)\s*(date|mktemp|uuidgen)|\$\{?(RANDOM|\$)/.test(source)) return true;
  const { imageAt } = server.container!.workload;
  const lines = sourceLines(server.sources, file);
  const variable = /\S*rocketmq\S*:\$\{?(\w+)/.exec(lines[(imageAt?.line ?? 0) - 1] ?? '')?.[1];
  return (
    isSwitched &&
    variable !== undefined &&
    new RegExp(String.raw`\$\{?${variable}\b\S*(:/|,(target|dst|destination)=)`).test(lines[line - 1] ?? '')
  );
}

/**
 * For a store at the default path, returns whether the image's home folder is only assumed, and which sources of
 * environment variables that Switchlab has not read may set a different one.
 */
function homeDoubts(folder: string, { store, server: { container, file, role } }: StoreOwner) {
  const key = storeFolderKey(role);
  if (folder !== store || file.given(key) !== undefined) return { isAssumed: false, unseen: [] };
  const { workload } = container!;
  return { isAssumed: isHomeAssumed(workload), unseen: unknownSourcesOfOption(workload.environment, 'home') };
}
