// Reads from the files which servers an earlier maintenance window has already upgraded.
import type { Target } from '../../../lab/targets/target.ts';
import type { UpgradeSide } from '../../../lab/upgrade/plan.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { releaseOfFolder, releaseOfImage } from '../../../model/deployment/platforms/image.ts';
import { type DeployedServer, settingsOfConfFile } from './server.ts';
import { workloadImage } from '../platforms/images.ts';

/** The release that a server's image tag, start file or configuration file names. */
export function releaseInFiles({ container, file: { facts } }: DeployedServer): string | null {
  if (container !== null) return releaseOfImage(workloadImage(container.workload));
  const ofFolder = releaseOfFolder(facts.start?.program ?? '') ?? releaseOfFolder(facts.start?.home?.value ?? '');
  return ofFolder ?? facts.release ?? null;
}

/** Whether a running broker gets its role from controllers. */
export function isElectedBroker({ role, joins, file }: DeployedServer): boolean {
  return role === 'broker' && !joins && roleModeOf(settingsOfConfFile(file)) === 'elected';
}

/** Marks each server whose files show its release, and has the files of an upgraded one read as that release does. */
export function withPresentReleases(servers: readonly DeployedServer[], from: Target, to: Target): DeployedServer[] {
  if (from.rocketmq === to.rocketmq) return [...servers];
  const areControllersUsed = servers.some(isElectedBroker);
  const sideOf = (server: DeployedServer): UpgradeSide | undefined => {
    const named = releaseInFiles(server);
    // Controllers that no broker uses are files for the upgrade to add.
    if (server.joins || (server.controllerAddress !== null && !areControllersUsed)) return undefined;
    if (named !== null && named === to.rocketmq) return 'to';
    if (named !== null && named === from.rocketmq) return 'from';
    if (from.release !== 'old' || to.release !== 'new') return undefined;
    // The reference server stands in for any release of its series.
    if (named !== null) return to.isReference && !named.startsWith('4.') ? 'to' : undefined;
    return isElectedBroker(server) || server.controllerAddress !== null ? 'to' : undefined;
  };
  return servers.map((server) => {
    const runs = sideOf(server);
    if (runs !== 'to') return { ...server, runs };
    const { facts } = server.file;
    return { ...server, runs, file: new ConfFile({ ...facts, version: to.rocketmq ?? facts.version }) };
  });
}
