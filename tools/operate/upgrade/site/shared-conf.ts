import { isJinjaName } from '../../../model/deployment/platforms/ansible/ansible.ts';
import type { Server } from './server.ts';

export const isGeneratedFromTemplate = ({ file }: Server) => isJinjaName(file.path);

/** Returns an id that is equal for servers that read the same configuration. Each host of a template has its own. */
export function confIdOf({ file: { path, facts }, hasFile, name }: Server): string {
  return JSON.stringify(hasFile ? [path, facts.within ?? null, facts.begins ?? null] : [name]);
}

const indexes = new WeakMap<readonly Server[], ReadonlyMap<string, readonly Server[]>>();

export function serversSharingConf(server: Server, servers: readonly Server[]): Server[] {
  if (!indexes.has(servers)) indexes.set(servers, Map.groupBy(servers, confIdOf));
  return (indexes.get(servers)!.get(confIdOf(server)) ?? []).filter((other) => other !== server);
}
