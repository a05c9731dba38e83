import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { isPathWithin, persistentLocationOf } from '../../../../model/deployment/place-on-machine.ts';
import { operationsOf } from '../../../../lab/upgrade/site.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import type { DeployedServer } from '../../site/server.ts';
import { isUpgraded, stepsOnMember } from '../../plan/steps-on.ts';
import {
  command,
  type Instruction,
  manualWorkPart,
  textPart,
} from '../../../../lab/upgrade/instructions/instruction.ts';
import { hostPathOf } from '../../platforms/host-paths.ts';
import { dataFolders, storeOwnersIn, configuredCommitLogFolders } from './store-owners.ts';
import { storeDeletionDangers } from './deleted-stores.ts';
import { dataMounts, volumeLossDangers } from './lost-volumes.ts';
import { movedControllerDangers } from './moved-controllers.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { storeFolderKey, splitPathList } from '../../../../model/deployment/data-paths.ts';
import { isConfiguredMaster } from '../../../../lab/cluster/cluster-server.ts';

export function dataLossDangers(files: PlannedFiles): string[] {
  return [
    ...leftBehind(files),
    ...volumeLossDangers(files),
    ...storeDeletionDangers(files),
    ...leftOnNode(files),
    ...inUnknownHome(files),
    ...movedControllerDangers(files),
  ];
}

function folderKeysOf(role: DeployedServer['role']): string[] {
  return [storeFolderKey(role), ...(role === 'broker' ? ['storePathCommitLog'] : [])];
}

/**
 * Warns about relative data paths. They resolve against the working folder, which differs between releases when the
 * standard commands are used.
 */
function leftBehind(files: PlannedFiles): string[] {
  const places = storeOwnersIn(files).flatMap(({ member, server: { file, role } }) => {
    if (!isUpgraded(files.script, member) || platformOfMember(member)!.keepsWorkingFolder) return [];
    return folderKeysOf(role).flatMap((key) =>
      splitPathList(file.given(key)?.value)
        // `path.win32` recognizes both POSIX and Windows absolute paths.
        .filter((folder) => !path.win32.isAbsolute(folder))
        .map((folder) => `${member.labels.name} (${key}=${folder})`),
    );
  });
  if (places.length === 0) return [];
  return [
    t`Do not begin yet: the new release starts in a different working folder, so it will not find the data at these relative paths: ${places.join(', ')}. Replace them with absolute paths.`,
  ];
}

/** Warns about data on a `hostPath` volume, which is left behind if the pod moves to another node. */
function leftOnNode(files: PlannedFiles): string[] {
  const places = storeOwnersIn(files).flatMap((keeper) => {
    const { member, server } = keeper;
    const { pods, mounts = [] } = server.container?.workload ?? {};
    if (pods?.keepsNode !== false) return [];
    const kept = dataFolders(keeper).map((folder) => persistentLocationOf(folder, mounts));
    const onNode = kept.find((location) => location?.mount.kind === 'file');
    return onNode ? [`${member.labels.name} (${onNode.source})`] : [];
  });
  if (places.length === 0) return [];
  return [
    t`Do not begin yet: this data is on a hostPath volume, and the manifest does not pin its pod to one node: ${places.join(', ')}. On another node, the server starts with an empty store. Find the current node with kubectl get pods -o wide, and add a nodeSelector with its kubernetes.io/hostname. Applying that restarts the pod.`,
  ];
}

/**
 * Warns about containers that use the default store. It is in the home folder of the image's user, which may differ in
 * another image.
 */
function inUnknownHome(files: PlannedFiles): string[] {
  const unpinned = storeOwnersIn(files).filter(
    (keeper) =>
      keeper.server.container !== null &&
      keeper.server.container.workload.kind !== 'operator' &&
      keeper.store.startsWith('~') &&
      (isUpgraded(files.script, keeper.member) || dataMounts(keeper).length === 0),
  );
  if (unpinned.length === 0) return [];
  const names = unpinned.map(({ member }) => member.labels.name).join(', ');
  const keys = [...new Set(unpinned.flatMap(({ server }) => folderKeysOf(server.role)))].join(', ');
  return [
    t`Do not begin yet: the files do not show where these containers keep their data: ${names}. It is in the home folder of the image's user, and a new container starts with an empty store if that is on no volume, or if its image has another user. Find the current folders (mqadmin getBrokerConfig shows those of a broker), write them into the configurations (${keys}), and rehearse again.`,
  ];
}

/**
 * Returns backup instructions for each broker group and the controllers: all data of a server without replicas, and
 * otherwise the metadata files that a crash can empty.
 */
export function backupInstructions(files: PlannedFiles): Instruction[] {
  const keepers = storeOwnersIn(files).filter(({ member }) => !member.joins);
  const groups = Map.groupBy(keepers, ({ member }) => member.group);
  return [...groups].flatMap(([group, replicas]): Instruction[] => {
    const master = replicas.find(({ member }) => isConfiguredMaster(member.prepared.config)) ?? replicas[0]!;
    const { member, server, store } = master;
    const { host } = operationsOf(member);
    if (replicas.length === 1) {
      const all = t`all data of ${member.labels.name} after the step that stops it, because it has no replica`;
      const folders = [store, ...configuredCommitLogFolders(server).filter((log) => !isPathWithin(log, store))];
      return [
        {
          host,
          parts: [
            manualWorkPart('copy', t`Copy ${all}: ${folders.map((folder) => placeOf(folder, server)).join(', ')}`),
          ],
        },
      ];
    }
    if (group === null) return [];
    const config = path.posix.join(store, 'config');
    const text = t`As a precaution, back up the topics and consumer offsets of ${group}:`;
    const parts =
      operationsOf(member).hostPath === undefined && store.startsWith('/')
        ? [textPart(text), command(host, ['cp', '-aT', config, `${config}.before-upgrade`])]
        : [manualWorkPart('copy', `${text} ${placeOf(config, server)}`)];
    return [{ host, parts }];
  });
}

function placeOf(folder: string, server: DeployedServer): string {
  if (server.container === null) return folder;
  const { path: onHost, description } = hostPathOf(folder, server);
  return onHost === null ? t`${folder} in the container, ${description}` : description;
}

/** Returns questions about the host paths of the stores that manual steps operate on. */
export function storeQuestions(files: PlannedFiles): string[] {
  return storeOwnersIn(files).flatMap(({ member, server, store }) => {
    const steps = stepsOnMember(files.script, member).filter(({ hand, rollback }) =>
      [...hand, ...(rollback?.hand ?? [])].some(({ parts }) =>
        parts.some((part) => part.kind === 'manual' && part.task === 'copy' && part.path === store),
      ),
    );
    if (server.container === null || steps.length === 0) return [];
    const { path: onHost, description } = hostPathOf(store, server);
    const numbers = steps.map(({ number }) => number).join(', ');
    if (onHost !== null)
      return [
        t`Which host paths replace the angle brackets in the commands for ${member.name} (step ${numbers})? Its own store is ${description}; the files do not show the other paths on its host.`,
      ];
    const how =
      server.container.workload.pods === undefined
        ? t`docker inspect lists the Source of each mount of the container.`
        : t`Run those commands in a pod that mounts the volume.`;
    return [
      t`Where is the store of ${member.name} on its host (step ${numbers})? The files show only ${store} in the container, ${description}. ${how}`,
    ];
  });
}
