import path from 'node:path';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import type { DeployedServer } from '../site/server.ts';
import { serversOf } from '../site/servers.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const samples = path.join(projectRoot, 'configs/samples');
export const sampleControllers = [1, 2, 3].map((n) => `production/controller-${n}.conf`);

interface Sampled {
  /** Default: the folder of the samples. */
  readonly base?: string;
  /** The files, among `paths`, of servers that the upgrade adds. */
  readonly add?: readonly string[] | undefined;
  readonly namesrvAddrs?: readonly string[];
}

export function sampleServers(
  paths: readonly string[],
  { base = samples, add = [], namesrvAddrs = [] }: Sampled = {},
): DeployedServer[] {
  const { deployment } = readDeployment({ base, paths: [...paths] });
  return serversOf(deployment, { files: new Set(add), replaces: new Map() }, namesrvAddrs, base);
}
