// Matches the settings that were saved from a running server to the container that runs it. This is needed because a
// server reports its address, but not its pod.
import path from 'node:path';
import type { ConfFile } from '../conf-file.ts';
import { ownAddress } from '../controllers.ts';
import { hasFixedRole } from '../fixed-roles.ts';
import { announcedHost, parseEndpoint } from '../host.ts';
import { expandPodVariables } from '../platforms/kubernetes/kubernetes-pods.ts';
import { substitutePodName } from '../platforms/kubernetes/kubernetes-scripts.ts';
import type { Workload } from '../platforms/workload.ts';
import type { DiscoveredConf } from './named-file.ts';

/** One of the containers of a workload. */
export interface ContainerInstance {
  readonly name: string;
  readonly workload: Workload;
  /** The container's configuration, as far as the user's files show it. */
  readonly declared: DiscoveredConf | undefined;
}

/**
 * Matches saved configuration files to containers: by the container's name where possible, and otherwise by their
 * settings. An ambiguous match is left out, because the runbook might otherwise stop the wrong server.
 */
export function matchContainers(
  files: readonly ConfFile[],
  instances: readonly ContainerInstance[],
): Map<ContainerInstance, ConfFile> {
  const candidates = (file: ConfFile, among: readonly ContainerInstance[]) => {
    const named = instances.filter((instance) => isFileNamedAfterContainer(file, instance));
    if (named.length === 1) return named;
    return (named.length > 0 || file.facts.host !== null ? named : among).filter((container) => fits(file, container));
  };
  const unnamed = instances.filter((instance) => !files.some((file) => isFileNamedAfterContainer(file, instance)));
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

/**
 * Whether the file identifies this container by name: through --host if that was given, and otherwise through the
 * file's name or the server's address.
 */
export function isFileNamedAfterContainer(file: ConfFile, { name, workload }: ContainerInstance): boolean {
  if (file.role !== workload.role) return false;
  if (file.facts.host !== null) return file.facts.host === name;
  const host = file.role === 'broker' ? announcedHost(file) : parseEndpoint(ownAddress(file) ?? '')?.host;
  return (
    [path.parse(file.path).name, host?.split('.')[0]].includes(name) ||
    workload.docker?.names.includes(host ?? '') === true
  );
}

/**
 * Whether the settings that identify the server in `file`, such as `brokerName`, agree with the container's declared
 * configuration. A declared value that cannot be resolved matches anything.
 */
function fits(file: ConfFile, { name, workload, declared }: ContainerInstance): boolean {
  if (file.role !== workload.role) return false;
  const variables = workload.environment.map(({ key, value, line, isUnresolved }) => ({
    name: key,
    value: isUnresolved ? null : value,
    path: workload.path,
    line,
  }));
  return identityKeys(file).every((key) => {
    const lines = declared?.pairs.filter((pair) => pair.key === key) ?? [];
    const values = lines.map(({ value }) => expandPodVariables(substitutePodName(value.trim(), name), variables));
    return (
      values.length === 0 || values.some((value) => value === null || /[$`]/.test(value) || value === file.text(key))
    );
  });
}

function identityKeys(file: ConfFile): string[] {
  if (file.role !== 'broker') return ['controllerDLegerSelfId'];
  return ['brokerName', 'listenPort', ...(hasFixedRole(file) ? ['brokerId', 'brokerRole'] : ['dLegerSelfId'])];
}
