import { SetupError } from '../../../base/errors.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { parseAddress } from '../../../model/deployment/host.ts';
import { startsNoProgram } from '../../../model/deployment/platforms/idle.ts';
import type { UncheckedInput } from '../../../model/deployment/platforms/workload.ts';
import type { DeployedServer } from './server.ts';
import { isGeneratedFromTemplate } from './shared-conf.ts';

/**
 * Throws `SetupError` for a container of a broker or controller whose configuration or name is not known. A runbook
 * would leave it out, or treat it as a host without checking its volumes.
 */
export function assertContainersRead({ files, workloads }: Deployment): void {
  const variable = workloads.find(({ name }) => /[$`]/.test(name));
  if (variable !== undefined)
    throw new SetupError(
      `${variable.path}:${variable.line}: which containers does "${variable.name}" stand for? That is decided when the script runs, so the steps cannot be written. Write one command for each container.`,
    );
  const read = new Set(files.map(({ facts }) => facts.workload));
  const unread = workloads.find(
    (workload) =>
      (workload.role === 'broker' || workload.role === 'controller') &&
      workload.kind !== 'operator' &&
      !read.has(workload) &&
      !startsNoProgram(workload),
  );
  if (unread === undefined) return;
  const { path, line, name, role, pods } = unread;
  const example = pods === undefined ? `/etc/${role}.conf` : '/conf/$(HOSTNAME).conf';
  const units = pods === undefined ? name : `each pod of ${name}`;
  throw new SetupError(
    `${path}:${line}: which configuration file does ${units} read? These files do not show it, so the steps cannot be written. Give the container a command that names it, such as "sh mq${role} -c ${example}", and pass that file too.`,
  );
}

const isYaml = (file: string) => /\.ya?ml$/i.test(file);

/** Matches the DNS name of a Kubernetes Service, or of a pod behind a Service that is named like its StatefulSet. */
const kubernetesName = /\.svc(\.|$)|^([a-z][\w-]*)-\d+\.\2(-[\w-]+)?(\.[\w-]+)?$/;

/** Marks the servers that have no start file, if anything in the files suggests that they run in containers. */
export function withUnseenContainers(
  servers: readonly DeployedServer[],
  { workloads }: Deployment,
  leftOut: readonly UncheckedInput[],
): DeployedServer[] {
  const hasContainers = workloads.length > 0 || leftOut.some(({ path }) => isYaml(path));
  // If no broker is in controller mode yet, the controllers are new servers, and can run wherever the user puts them.
  const hasElected = servers.some(({ role, file }) => role === 'broker' && file.flag('enableControllerMode'));
  return servers.map((server) => {
    const { container, file, joins, role, address } = server;
    const isNew = joins || (role === 'controller' && !hasElected);
    if (container !== null || file.facts.start !== undefined || isNew || isGeneratedFromTemplate(server)) return server;
    const isSuggested = hasContainers || isYaml(file.path) || kubernetesName.test(parseAddress(address).host);
    return isSuggested ? { ...server, mayBeContainer: true } : server;
  });
}
