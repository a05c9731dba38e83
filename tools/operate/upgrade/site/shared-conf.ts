import { isJinjaName } from '../../../model/deployment/platforms/ansible/ansible.ts';
import type { Server } from './server.ts';

/** Whether Ansible generates the configuration of a server from a template. */
export const isGenerated = ({ file }: Server) => isJinjaName(file.path);

/** Equal for the servers that read the same text. A template gives each host its own. */
export function confIdOf({ file: { path, facts }, hasFile, name }: Server): string {
  return JSON.stringify(hasFile ? [path, facts.within ?? null, facts.begins ?? null] : [name]);
}

const indexes = new WeakMap<readonly Server[], ReadonlyMap<string, readonly Server[]>>();

/** The other servers that read the configuration of a server. */
export function sharingConf(server: Server, servers: readonly Server[]): Server[] {
  if (!indexes.has(servers)) indexes.set(servers, Map.groupBy(servers, confIdOf));
  return (indexes.get(servers)!.get(confIdOf(server)) ?? []).filter((other) => other !== server);
}
