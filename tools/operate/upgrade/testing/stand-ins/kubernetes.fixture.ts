import path from 'node:path';
import type { SimulatedService } from './compose-file.fixture.ts';
import { SimulatedContainer } from './container.fixture.ts';
import { versionOf } from './image.fixture.ts';
import { changedSet } from './kubectl-changes.fixture.ts';
import {
  containerOf,
  writeConfigMapVolume,
  type StandInResource,
  resourcesIn,
  type StatefulSet,
} from './manifests.fixture.ts';
import { addressNameOf, operatorStatefulSets } from './operator-stateful-sets.fixture.ts';
import type { StandInFactory, StandIn, UsersFiles } from './stand-in.fixture.ts';
import type { StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';

/** The termination grace period. Real pods have 30 s or more. */
const graceMs = 15_000;

export function kubernetes(manifest: string): StandInFactory {
  return async (files) => {
    const cluster = new Kubernetes(files);
    await cluster.begin(resourcesIn(path.join(files.folder, manifest)));
    return cluster;
  };
}

interface Pod {
  readonly container: SimulatedContainer;
  readonly namespace: string;
  readonly set: string;
  readonly index: number;
  /**
   * The pod is terminating. Its server still runs, because the first process is a shell that does not forward signals.
   */
  isEnding: boolean;
}

class Kubernetes implements StandIn {
  readonly #files: UsersFiles;
  readonly #sets = new Map<string, StatefulSet>();
  readonly #pods = new Map<string, Pod>();
  /** Whether the RocketMQ operator would restart every broker when a NameServer starts or stops. */
  #restartsBrokers = false;

  constructor(files: UsersFiles) {
    this.#files = files;
  }

  async begin(resources: readonly StandInResource[]): Promise<void> {
    const { addresses, ports } = this.#files;
    const written = resources.filter((resource) => resource.kind === 'StatefulSet');
    const sets = [...written, ...operatorStatefulSets(resources)];
    for (const resource of resources) this.#takeOver(resource);
    const pods = sets.flatMap((set) => Array.from({ length: set.spec.replicas }, (_, index) => ({ set, index })));
    const hostOf = ({ spec }: StatefulSet, { name }: SimulatedService) =>
      spec.serviceName === undefined ? addressNameOf(name) : `${name}.${spec.serviceName}`;
    for (const { set, index } of pods) {
      const service = containerOf(set, index, this.#volumes);
      await addresses.publish(
        hostOf(set, service),
        service.ports.map(({ published }) => published),
        ports,
      );
    }
    for (const { set, index } of pods) {
      const service = containerOf(set, index, this.#volumes);
      const { name } = service;
      const options = { name, host: hostOf(set, service), service, ownPort: 0, isReachedItself: true, joins: false };
      const container = new SimulatedContainer(options, this.#files);
      const namespace = set.metadata.namespace ?? 'default';
      this.#pods.set(name, { container, namespace, set: set.metadata.name, index, isEnding: false });
      this.#sets.set(set.metadata.name, set);
    }
  }

  get processes(): StandInServerProcess[] {
    return [...this.#pods.values()].map(({ container }) => container.process);
  }

  async run({ argv: [program, ...args] }: CommandPart): Promise<string> {
    if (program !== 'kubectl') throw new Error(`${program}: command not found beside kubectl`);
    return args[0] === '-n' ? await this.#run(args[1]!, args.slice(2)) : await this.#run('default', args);
  }

  async #run(namespace: string, [verb, ...words]: readonly string[]): Promise<string> {
    const [first = '', second = ''] = words;
    if (verb === 'run') return await this.#ask(words);
    if (verb === 'apply') await this.#apply(namespace, words);
    else if (verb === 'scale' || verb === 'set' || verb === 'patch') await this.#change(namespace, verb, words);
    else if (verb === 'exec') await this.#exec(this.#pod(namespace, first), words.slice(1));
    else if (verb === 'delete' && first === 'pod')
      await this.#end(this.#pod(namespace, second), words.includes('--wait=false'));
    else if (verb === 'describe' && first === 'pod') {
      const pod = this.#pod(namespace, second);
      await this.#keep(pod);
      return `Image: ${pod.container.image}\n`;
    } else if (verb === 'wait' && first === '--for=condition=Ready')
      await this.#ready(this.#pod(namespace, words.at(-1)!));
    else if (verb !== 'diff') throw new Error(`kubectl ${verb} ${words.join(' ')}: nobody knows that here.`);
    return '';
  }

  #pod(namespace: string, word: string): Pod {
    const pod = this.#pods.get(word.replace(/^pod\//, ''));
    if (pod === undefined || pod.namespace !== namespace)
      throw new Error(`Error from server (NotFound): pods "${word}" not found in ${namespace}`);
    return pod;
  }

  async #change(namespace: string, verb: string, words: readonly string[]): Promise<void> {
    const at = words.findIndex((word) => word.startsWith('statefulset'));
    const name = words[at] === 'statefulset' ? words[at + 1]! : words[at]!.replace('statefulset/', '');
    const set = this.#sets.get(name);
    if (set === undefined || (set.metadata.namespace ?? 'default') !== namespace)
      throw new Error(`Error from server (NotFound): statefulsets.apps "${name}" not found in ${namespace}`);
    await this.#reconcile(changedSet(set, verb, words));
  }

  /** Simulates `kubectl run` of a one-off `mqadmin` pod. */
  async #ask(words: readonly string[]): Promise<string> {
    const image = /--image=(\S+)/.exec(words.join(' '))?.[1] ?? '';
    const [shell, program, ...asked] = words.slice(words.indexOf('--') + 1);
    if (shell !== 'sh' || program !== 'mqadmin') throw new Error(`${image} has no ${program} that could be run so.`);
    return await this.#files.mqadmin(versionOf(image), asked);
  }

  async #exec(pod: Pod, [option, name, separator, shell, program, role]: readonly string[]): Promise<void> {
    const { containers } = this.#sets.get(pod.set)!.spec.template.spec;
    if (option !== '-c' || name !== containers[0]!.name)
      throw new Error(`container ${name} is not valid for pod of ${pod.set}`);
    if (separator !== '--' || shell !== 'sh' || program !== 'mqshutdown')
      throw new Error(`${pod.container.process.member.name} has no ${program} that could be run so.`);
    await pod.container.end(role ?? '');
    // Kubernetes restarts a container that exits, unless its pod is terminating.
    if (!pod.isEnding) await pod.container.process.start(pod.container.process.program);
  }

  /** Terminates a pod. It is recreated from the current StatefulSet only when a later command queries it. */
  async #end(pod: Pod, isLeftAlone: boolean): Promise<void> {
    if (this.#restartsBrokers && pod.container.process.program.role === 'namesrv')
      throw new Error('The operator restarts every broker, for allowRestart is true.');
    pod.isEnding = true;
    const { process } = pod.container;
    const { pid } = process.member.prepared.process;
    const kill = async () => {
      if (process.member.prepared.process.pid === pid) await process.kill();
    };
    if (isLeftAlone) setTimeout(() => void kill(), graceMs).unref();
    else await kill();
  }

  /** Starts a stopped pod if its StatefulSet's replica count includes it. */
  async #keep(pod: Pod): Promise<void> {
    const set = this.#sets.get(pod.set)!;
    if (pod.container.process.isRunning || pod.index >= set.spec.replicas) return;
    pod.isEnding = false;
    await pod.container.up(containerOf(set, pod.index, this.#volumes));
  }

  async #ready(pod: Pod): Promise<void> {
    await this.#keep(pod);
    await pod.container.process.member.prepared.process.waitReady(this.#files.profile.deadlines.ready);
  }

  async #apply(namespace: string, words: readonly string[]): Promise<void> {
    const manifests = words.filter((_, i) => words[i - 1] === '-f');
    const resources = manifests.flatMap((file) => resourcesIn(path.join(this.#files.folder, file)));
    for (const resource of resources) {
      const { metadata } = resource;
      if ((metadata.namespace ?? namespace) !== namespace)
        throw new Error(`the namespace from the provided object "${metadata.namespace}" does not match "${namespace}"`);
      this.#takeOver(resource);
      if (resource.kind !== 'StatefulSet') continue;
      // A field that is absent from the applied manifests keeps its patched value.
      const { updateStrategy } = this.#sets.get(metadata.name)?.spec ?? {};
      await this.#reconcile({ ...resource, spec: { updateStrategy, ...resource.spec } });
    }
  }

  /**
   * Applies a ConfigMap or an operator `Broker`. The operator creates StatefulSets only once, so existing ones do not
   * change.
   */
  #takeOver(resource: StandInResource): void {
    if (resource.kind === 'ConfigMap') writeConfigMapVolume(resource, this.#volumes);
    if (resource.kind === 'Broker')
      this.#restartsBrokers = resource.spec.allowRestart && resource.spec.nameServers === '';
  }

  async #reconcile(set: StatefulSet): Promise<void> {
    const { name } = set.metadata;
    const before = this.#sets.get(name);
    assertStrategy(set, before);
    this.#sets.set(name, set);
    const isOther = JSON.stringify(set.spec.template) !== JSON.stringify(before?.spec.template);
    for (const pod of [...this.#pods.values()].filter((one) => one.set === name)) {
      if (pod.index >= set.spec.replicas) {
        if (pod.container.process.isRunning) await this.#end(pod, true);
        continue;
      }
      if (isOther && set.spec.updateStrategy?.type !== 'OnDelete') await this.#end(pod, false);
      await this.#keep(pod);
    }
  }

  get #volumes(): string {
    return path.join(this.#files.scratch, 'volumes');
  }
}

/**
 * Rejects a switch to `OnDelete` that does not clear `rollingUpdate`, which is set by default and would otherwise
 * remain.
 */
function assertStrategy({ metadata, spec }: StatefulSet, before: StatefulSet | undefined): void {
  const [next, old] = [spec.updateStrategy, before?.spec.updateStrategy];
  if (next?.type === 'OnDelete' && old?.type !== 'OnDelete' && next.rollingUpdate !== null)
    throw new Error(
      `The StatefulSet "${metadata.name}" is invalid: spec.updateStrategy.rollingUpdate: only allowed for updateStrategy 'RollingUpdate'`,
    );
}
