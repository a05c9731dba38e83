import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { listenPort } from '../../../model/deployment/ports.ts';
import type { Diagnostic } from '../rule.ts';
import type {
  ClientContainer,
  DockerFacts,
  FileLocation,
  Workload,
} from '../../../model/deployment/platforms/workload.ts';

/** A broker in a Docker container with its own network, reachable from outside only through published ports. */
export interface DockerBroker {
  readonly broker: ConfFile;
  readonly workload: Workload;
  readonly docker: DockerFacts;
  readonly listen: number;
  /** `brokerIP1`, trimmed; null without one. */
  readonly address: string | null;
}

export function dockerBrokers({ brokers }: Deployment): DockerBroker[] {
  return brokers.flatMap((broker) => {
    const { workload = null } = broker.facts;
    if (workload?.docker === undefined || workload.onHostNetwork) return [];
    const address = broker.given('brokerIP1')?.value.trim() ?? null;
    return [{ broker, workload, docker: workload.docker, listen: listenPort(broker, 10911), address }];
  });
}

/** Returns a phrase for a remedy that names the file in which the user should put a container's setting. */
export function fileToEditText({ facts: { path, within, workload } }: ConfFile): string {
  const reads = workload?.docker?.reads.from;
  if (reads === 'nothing' || reads === 'image') return 'a file that you mount and pass with -c';
  return within ? `${within} in ${path}` : path;
}

export function diagnosticAtPlace(
  name: string,
  { path, line }: FileLocation,
  text: string,
  remedy?: string,
  places: readonly FileLocation[] = [],
): Diagnostic {
  return { case: name, file: { path }, line, text, places, ...(remedy !== undefined && { remedy }) };
}

/** All client containers, without duplicates: every workload of a network lists the same ones. */
export function clientContainersIn({ workloads }: Pick<Deployment, 'workloads'>): ClientContainer[] {
  const all = workloads.flatMap(({ docker }) => docker?.clients ?? []);
  return [...new Map(all.map((client) => [`${client.path} ${client.name}`, client])).values()];
}
