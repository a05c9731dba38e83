import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { fileToEditText, diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';

const key = 'grpcServerPort';
const defaultGrpcPort = 8081;

/**
 * Returns the gRPC port that a proxy in a container announces to clients. Returns null if the port is unknown, or if
 * the proxy announces whichever port the client connected to.
 */
function grpcPort(workload: Workload, { files }: Deployment): number | null {
  const conf = files.find((file) => file.role === 'proxy' && file.facts.workload === workload);
  if (conf !== undefined) return conf.flag('useEndpointPortFromRequest') ? null : conf.number(key);
  const isConfigured =
    workload.mounts.some(({ target }) => /proxy[^/]*\.json$/.test(target)) || workload.command?.words.includes('-pc');
  const hasProxy = workload.role === 'broker' && workload.command?.words.includes('--enable-proxy');
  return hasProxy && !isConfigured ? defaultGrpcPort : null;
}

function findProblems(workload: Workload, deployment: Deployment): Diagnostic[] {
  if (workload.docker === undefined || workload.docker.hasUnresolvedPorts || workload.onHostNetwork) return [];
  const port = grpcPort(workload, deployment);
  const published = workload.ports.filter(({ target }) => target === port);
  const [moved] = published;
  if (moved === undefined || published.some((mapping) => mapping.published === port)) return [];
  const publishedPort = moved.published;
  const text = `the container "${workload.name}" publishes the proxy's gRPC port ${port} as host port ${publishedPort}`;
  const conf = deployment.files.find((file) => file.role === 'proxy' && file.facts.workload === workload);
  const isWritten = conf !== undefined && conf.facts.workload?.docker?.reads.from === 'file';
  const edit = isWritten
    ? `Set "${key}": ${publishedPort} in ${fileToEditText(conf)}.`
    : `Create rmq-proxy.json with your "rocketMQClusterName" and "${key}": ${publishedPort}. Mount it in RocketMQ's conf folder.`;
  return [diagnosticAtPlace('moved', moved, text, `${edit} Publish "${publishedPort}:${publishedPort}".`)];
}

export const rule: Rule = {
  title: 'Clients reach a proxy at the port that it announces',
  cases: {
    moved: {
      severity: 'error',
      finds: 'a proxy in a container whose gRPC port is published under a different number',
      consequence:
        'A client connects to the host port, but the proxy redirects it to its port inside the container. The host does not forward that port, so the client fails with "Expected the service ProducerImpl [FAILED] to be RUNNING", or DEADLINE_EXCEEDED.',
      remedy: "Set the proxy's grpcServerPort to the published port, and publish it under the same number.",
      reason: 'The routes that a proxy returns contain its grpcServerPort.',
      proof: 'no scenario gives a proxy these settings',
    },
  },
  check: (deployment) => deployment.workloads.flatMap((workload) => findProblems(workload, deployment)),
};
