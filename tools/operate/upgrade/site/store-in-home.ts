import path from 'node:path';
import { installationOf, launchOf } from '../platforms/launch.ts';
import { isHomeAssumed } from '../../../model/deployment/assumptions.ts';
import type { DeployedServer } from './server.ts';

export function knownHomeOf(server: DeployedServer): string | null {
  const { workload } = server.container ?? {};
  if (workload !== undefined)
    return isHomeAssumed(workload) ? null : ((workload.docker ?? workload.pods)?.home ?? null);
  const launch = launchOf(server);
  return launch && installationOf(launch).userHome;
}

/** Whether `storePathRootDir` names `~/store`, so that every release has the same default for the commit log. */
export function isStoreInHome(server: DeployedServer): boolean {
  const root = server.file.given('storePathRootDir')?.value.trim();
  const home = root === undefined ? null : knownHomeOf(server);
  return home !== null && path.posix.join(root!, '.') === path.posix.join(home, 'store');
}
