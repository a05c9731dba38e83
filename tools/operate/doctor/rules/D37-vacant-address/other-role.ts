import { isIPv4 } from 'node:net';
import { ownAddressKeys } from '../../../../model/deployment/assumed-keys.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint } from '../../../../model/deployment/host.ts';
import { programInCommand } from '../../../../model/deployment/platforms/program.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';
import { type Role, roles } from '../../../../model/deployment/role.ts';
import { backendsOfService } from '../../../../model/deployment/service-names.ts';
import { type Diagnostic, diagnosticAt } from '../../rule.ts';

const nouns = { namesrv: 'NameServer', controller: 'controller', broker: 'broker', proxy: 'proxy' } as const;

/** Reports the addresses in `key` that lead only to containers in which no server of `role` runs. */
export function addressesOfOtherRole(file: ConfFile, key: string, role: Role, deployment: Deployment): Diagnostic[] {
  const { workload } = file.facts;
  if (!workload || workload.onHostNetwork) return [];
  const isOwn = ownAddressKeys.has(key);
  return (file.given(key)?.value.split(';') ?? []).flatMap((item) => {
    const host = parseEndpoint(item.trim())?.host ?? item.trim();
    const owners = ownersOf(host, workload, deployment.workloads);
    const [owner] = owners;
    if (owner === undefined || owners.some((owner) => mayRun(owner, role, deployment))) return [];
    // Accept an announced name that is only another container's alias. Outside clients resolve that name themselves,
    // and it may also be the name of the Docker host.
    if (isOwn && workload.docker && workload.ports.length > 0 && !isIPv4(host) && host !== owner.name) return [];
    // If no workload of that role was given, report nothing: the Service may also select pods from manifests that were
    // not given.
    if (workload.pods && !deployment.workloads.some((workload) => workload.role === role)) return [];
    const text = `${key} contains ${host}, which belongs to the ${nouns[owner.role]} "${owner.name}", not to a ${nouns[role]}`;
    const containerAddress = isOwn ? workload.docker?.names.find((name) => isIPv4(name)) : undefined;
    const remedy = containerAddress === undefined ? undefined : `Use this broker's own address, ${containerAddress}.`;
    return [{ ...diagnosticAt('other-role', file, key, text), remedy }];
  });
}

function ownersOf(host: string, caller: Workload, workloads: readonly Workload[]): Workload[] {
  if (caller.pods) return roles.flatMap((role) => backendsOfService(host, role, workloads)?.workloads ?? []);
  const project = workloads.filter(({ path }) => path === caller.path);
  // Report nothing if some container's neighbours are unknown: it may share another container's network, and therefore
  // its address.
  if (project.some(({ docker }) => docker?.neighbours === null)) return [];
  return project.filter(({ docker, onHostNetwork }) => !onHostNetwork && docker?.names.includes(host));
}

function mayRun(workload: Workload, role: Role, { namesrvs, controllers }: Deployment): boolean {
  const words = workload.command?.words ?? [];
  if (workload.role === role || programInCommand(words) === null || words.join(' ').includes(`mq${role}`)) return true;
  if (role !== 'controller' || workload.role !== 'namesrv') return false;
  // If there is no controller at all, the real mistake is the missing enableControllerInNamesrv, which other rules
  // report.
  const file = namesrvs.find(({ facts }) => facts.workload === workload);
  return file === undefined || controllers.length === 0 || controllers.includes(file);
}
