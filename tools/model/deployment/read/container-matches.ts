// Finds the container to which the saved settings of a server belong. A server reports its address, but not its pod.
import path from 'node:path';
import type { ConfFile } from '../conf-file.ts';
import { ownAddress } from '../controllers.ts';
import { hasFixedRole } from '../fixed-roles.ts';
import { announcedHost, parseEndpoint } from '../host.ts';
import { expandPodVariables } from '../platforms/kubernetes/kubernetes-pods.ts';
import { withPodName } from '../platforms/kubernetes/kubernetes-scripts.ts';
import type { Workload } from '../platforms/workload.ts';
import type { NamedFile } from './named-file.ts';

/** One of the containers of a workload. */
export interface Instance {
  readonly name: string;
  readonly workload: Workload;
  /** What the user's files show of its configuration. */
  readonly declared: NamedFile | undefined;
}

/**
 * Matches files by the name of their container, and the others by their settings. An ambiguous match is left out,
 * because the runbook would stop the wrong server.
 */
export function matchContainers(files: readonly ConfFile[], instances: readonly Instance[]): Map<Instance, ConfFile> {
  const candidates = (file: ConfFile, among: readonly Instance[]) => {
    const named = instances.filter((instance) => isNamedAfter(file, instance));
    if (named.length === 1) return named;
    return (named.length > 0 || file.facts.host !== null ? named : among).filter((container) => fits(file, container));
  };
  const unnamed = instances.filter((instance) => !files.some((file) => isNamedAfter(file, instance)));
  const claims = files.flatMap((file) =>
    candidates(file, unnamed).map((instance, _, all) => ({ instance, file, isOnly: all.length === 1 })),
  );
  const byInstance = Map.groupBy(claims, ({ instance }) => instance);
  return new Map(
    claims.flatMap(({ instance, file, isOnly }) =>
      isOnly && byInstance.get(instance)!.length === 1 ? [[instance, file] as const] : [],
    ),
  );
}

/** Whether --host, or else the file's name or the server's address, names the container. */
export function isNamedAfter(file: ConfFile, { name, workload }: Instance): boolean {
  if (file.role !== workload.role) return false;
  if (file.facts.host !== null) return file.facts.host === name;
  const host = file.role === 'broker' ? announcedHost(file) : parseEndpoint(ownAddress(file) ?? '')?.host;
  return (
    [path.parse(file.path).name, host?.split('.')[0]].includes(name) ||
    workload.docker?.names.includes(host ?? '') === true
  );
}

/**
 * Whether the identity in `file` is one that the container may have. A value that cannot be filled in excludes nothing.
 */
function fits(file: ConfFile, { name, workload, declared }: Instance): boolean {
  if (file.role !== workload.role) return false;
  const variables = workload.environment.map(({ key, value, line, isUnresolved }) => ({
    name: key,
    value: isUnresolved ? null : value,
    path: workload.path,
    line,
  }));
  return identityKeys(file).every((key) => {
    const lines = declared?.pairs.filter((pair) => pair.key === key) ?? [];
    const values = lines.map(({ value }) => expandPodVariables(withPodName(value.trim(), name), variables));
    return (
      values.length === 0 || values.some((value) => value === null || /[$`]/.test(value) || value === file.text(key))
    );
  });
}

function identityKeys(file: ConfFile): string[] {
  if (file.role !== 'broker') return ['controllerDLegerSelfId'];
  return ['brokerName', 'listenPort', ...(hasFixedRole(file) ? ['brokerId', 'brokerRole'] : ['dLegerSelfId'])];
}
