import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { persistentLocationOf } from '../../../../model/deployment/place-on-machine.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import type { DeployedServer } from '../../site/server.ts';

/**
 * Warns about NameServers that might not find the data of the controller that moves into them. A rehearsal cannot show
 * this, because it gives both processes one folder.
 */
export function movedControllerDangers({ members, serverOf }: PlannedFiles): string[] {
  const places = members.flatMap((namesrv) => {
    if (namesrv.incomingControllerSettings === undefined) return [];
    const controller = members.find(
      ({ role, address }) => role === 'controller' && address === namesrv.controllerAddress,
    );
    // A new controller has no data to find.
    if (controller === undefined) return [];
    const store = String(namesrv.incomingControllerSettings.controllerStorePath ?? '').trim();
    return isSameFolder(store, serverOf(controller)!, serverOf(namesrv)!) ? [] : [namesrv.labels.name];
  });
  if (places.length === 0) return [];
  return [
    t`Do not begin yet: these NameServers may not find the data of the controller that moves into them, and would start it empty: ${places.join(', ')}. Set controllerStorePath in the controller's file to the absolute path of its present folder. If they run in containers, mount the same volume there in both.`,
  ];
}

/** Whether the files show that a path means the same folder to both servers. */
function isSameFolder(folder: string, first: DeployedServer, second: DeployedServer): boolean {
  if (!path.win32.isAbsolute(folder)) return false;
  const source = sourceOf(folder, first);
  return source !== null && source === sourceOf(folder, second);
}

/** Identifies the storage behind a server's folder; null if no other container can have it. */
function sourceOf(folder: string, { container }: DeployedServer): string | null {
  if (container === null) return folder;
  const { mounts, pods } = container.workload;
  const location = persistentLocationOf(folder, mounts);
  if (location === null || location.source === '') return null;
  // The volumes of different pods can have the same name.
  return pods === undefined || location.mount.kind === 'file' ? location.source : `${pods.owner} ${location.source}`;
}
