// A Kubernetes cluster for running runbooks. `kubectl`, the API server and the controllers are real. The kubelet is
// simulated, and starts the reference server for each pod.

import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { until } from '../../../../base/waiting/until.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { commandLine } from '../../runbook/instruction-text.ts';
import { SimulatedContainer } from '../stand-ins/container.fixture.ts';
import type { Restart, StandIn, StandInFactory, UsersFiles } from '../stand-ins/stand-in.fixture.ts';
import type { StandInServerProcess } from '../stand-ins/user-process.fixture.ts';
import { ControlPlane } from './control-plane.fixture.ts';
import { Kubelet } from './kubelet.fixture.ts';
import { type ConfigMap, namespaceOf, objectsIn, ofKind, type Pod, podOf, type Workload } from './objects.fixture.ts';
import { publishPod } from './pod-addresses.fixture.ts';
import { containerOf } from './pod-container.fixture.ts';
import { PodVolumes } from './pod-volumes.fixture.ts';
import { type PodServer, withHostNames } from './pod-worker.fixture.ts';
import { assertNoBrokerRestarts, installOperator, operatorStatefulSets } from './rocketmq-operator.fixture.ts';

const deadline = { deadlineMs: 60_000 };

interface Server extends PodServer {
  /** The workload as it was at the start of the test. */
  readonly workload: Workload;
  readonly index: number;
}

/**
 * @param manifest the file that is applied before the upgrade
 * @param later the files that the runbook applies to start new servers
 */
export function kubernetes(manifest: string, ...later: readonly string[]): StandInFactory {
  return slowKubernetes(0, manifest, ...later);
}

/** @param lingerMs how much longer than usual the pod of a stopped broker keeps terminating */
export function slowKubernetes(lingerMs: number, manifest: string, ...later: readonly string[]): StandInFactory {
  return async (files) => {
    await using resources = new AsyncDisposableStack();
    const volumes = new PodVolumes(path.join(files.scratch, 'volumes'));
    const servers = await serversOf([manifest, ...later], volumes, files);
    const objects = objectsIn(path.join(files.folder, manifest));
    const plane = resources.use(await ControlPlane.start(files));
    const onStopped = async ({ container }: PodServer): Promise<void> => {
      const { role } = container.process.program;
      if (role === 'namesrv') await assertNoBrokerRestarts(objects, plane);
      if (role === 'broker') await delay(lingerMs, null, { signal: kubelet.signal });
    };
    const kubelet = resources.use(new Kubelet({ plane, volumes, servers, mqadmin: files.mqadmin, onStopped }));
    await kubelet.start(await files.ports.reserve());
    for (const name of new Set(objects.map(namespaceOf)))
      if (name !== 'default') await plane.send('POST', '/api/v1/namespaces', { metadata: { name } });
    await installOperator(objects, plane);
    await plane.kubectl(['apply', '-f', manifest], files.folder, kubelet.signal);
    return new Cluster({ plane, kubelet, volumes, servers, folder: files.folder, resources: resources.move() });
  };
}

async function serversOf(manifests: readonly string[], volumes: PodVolumes, files: UsersFiles) {
  const contents = manifests.map((manifest) => objectsIn(path.join(files.folder, manifest)));
  for (const map of ofKind<ConfigMap>(contents.flat(), 'ConfigMap')) volumes.write(map);
  const pods = contents.flatMap((objects, i) =>
    [...ofKind<Workload>(objects, 'StatefulSet', 'Deployment'), ...operatorStatefulSets(objects)].flatMap((workload) =>
      Array.from({ length: workload.spec.replicas ?? 1 }, (_, index) => {
        const service = containerOf(podOf(workload, index), volumes);
        return { workload, index, service, joins: i > 0 };
      }),
    ),
  );
  // Assign all addresses first, because the configurations refer to each other.
  const hosts: string[] = [];
  for (const { workload, service } of pods) hosts.push(await publishPod(service, workload, contents.flat(), files));
  return new Map<string, Server>(
    pods.map(({ workload, index, service, joins }, i) => {
      const options = { name: service.name, host: hosts[i]!, service, ownPort: 0, isReachedItself: true, joins };
      // Nothing connects to this address: like a host name, it is replaced by a local port.
      const ip = `192.0.2.${i + 1}`;
      files.addresses.alias(ip, hosts[i]!);
      const container = new SimulatedContainer(options, files);
      return [service.name, { workload, index, container, ip, host: hosts[i]!, mayStart: joins }];
    }),
  );
}

interface ClusterParts {
  readonly plane: ControlPlane;
  readonly kubelet: Kubelet;
  readonly volumes: PodVolumes;
  readonly servers: ReadonlyMap<string, Server>;
  readonly folder: string;
  readonly resources: AsyncDisposable;
}

class Cluster implements StandIn {
  readonly #parts: ClusterParts;

  constructor(parts: ClusterParts) {
    this.#parts = parts;
  }

  get processes(): StandInServerProcess[] {
    return [...this.#parts.servers.values()].map(({ container }) => container.process);
  }

  get failure(): Error | null {
    return this.#parts.kubelet.failure;
  }

  async start(process: StandInServerProcess): Promise<void> {
    this.#parts.servers.get(process.member.name)!.mayStart = true;
    const isOver = () => process.isRunning || this.failure !== null;
    await until(`Kubernetes starts ${process.member.name}`, isOver, Boolean, deadline);
    if (this.failure !== null) throw this.failure;
  }

  async run(part: CommandPart): Promise<string> {
    if (part.lookups !== undefined) return await this.#shell(commandLine(part));
    const [program, ...args] = part.argv;
    if (program !== 'kubectl') throw new Error(`${program}: command not found beside kubectl`);
    const { plane, kubelet, folder } = this.#parts;
    const kubectl = () => plane.kubectl(args, folder, kubelet.signal);
    return args.includes('--for=condition=Ready') ? await this.#awaitPod(args.at(-1)!, kubectl) : await kubectl();
  }

  async runCheck(line: string): Promise<string> {
    return await this.#shell(line);
  }

  async #shell(line: string): Promise<string> {
    const { plane, kubelet, folder } = this.#parts;
    return await plane.run('sh', ['-c', line], folder, kubelet.signal);
  }

  async restarts(): Promise<Restart[]> {
    const { plane, volumes, servers } = this.#parts;
    const sets = await plane.list<Workload>('/apis/apps/v1/statefulsets');
    const deployments = await plane.list<Workload>('/apis/apps/v1/deployments');
    await volumes.refresh(plane);
    return [...servers.values()].flatMap(({ container, index, workload: { kind, metadata } }) => {
      const now = (kind === 'Deployment' ? deployments : sets).find(
        (workload) => workload.metadata.name === metadata.name,
      );
      if (now === undefined) return [];
      const pod = withHostNames(podOf({ ...now, kind }, index), servers);
      return container.restarts(containerOf(pod, volumes), metadata.name);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#parts.resources[Symbol.asyncDispose]();
  }

  /** The runbook says to repeat this wait while the pod is not found. */
  async #awaitPod(pod: string, wait: () => Promise<string>): Promise<string> {
    const attempt = () => wait().catch((thrown: Error) => thrown);
    const isFound = (outcome: string | Error) => typeof outcome === 'string' || !outcome.message.includes('NotFound');
    const outcome = await until(`${pod} is found`, attempt, isFound, deadline);
    if (typeof outcome !== 'string') throw outcome;
    const pods = await this.#parts.plane.list<Pod>('/api/v1/pods');
    if (!pods.some(({ metadata }) => `pod/${metadata.name}` === pod && metadata.deletionTimestamp === undefined))
      throw new Error(`kubectl wait has accepted the terminating ${pod} instead of its replacement.`);
    return outcome;
  }
}
