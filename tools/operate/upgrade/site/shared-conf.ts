import { isJinjaTemplateName } from '../../../model/deployment/platforms/ansible/ansible.ts';
import type { DeployedServer } from './server.ts';

export const isGeneratedFromTemplate = ({ file }: DeployedServer) => isJinjaTemplateName(file.path);

/**
 * Returns an id that is equal for servers that read the same configuration. A template gives a different id for each
 * host.
 */
export function confIdOf({ file: { path, facts }, hasFile, name }: DeployedServer): string {
  return JSON.stringify(hasFile ? [path, facts.within ?? null, facts.begins ?? null] : [name]);
}

const indexes = new WeakMap<readonly DeployedServer[], ReadonlyMap<string, readonly DeployedServer[]>>();

export function serversSharingConf(server: DeployedServer, servers: readonly DeployedServer[]): DeployedServer[] {
  if (!indexes.has(servers)) indexes.set(servers, Map.groupBy(servers, confIdOf));
  return (indexes.get(servers)!.get(confIdOf(server)) ?? []).filter((other) => other !== server);
}
