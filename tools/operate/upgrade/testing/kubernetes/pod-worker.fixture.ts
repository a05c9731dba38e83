import { setTimeout as delay } from 'node:timers/promises';
import type { SimulatedContainer } from '../stand-ins/container.fixture.ts';
import { versionOf } from '../stand-ins/image.fixture.ts';
import type { Mqadmin } from '../stand-ins/stand-in.fixture.ts';
import type { ControlPlane } from './control-plane.fixture.ts';
import { namespaceOf, type Pod, serverNameOf } from './objects.fixture.ts';
import { containerOf } from './pod-container.fixture.ts';
import type { PodVolumes } from './pod-volumes.fixture.ts';

export const nodeName = 'node';

const pollMs = 25;
/** A real kubelet notices once a second that a container has exited. Until then, its pod is still Ready. */
const relistMs = 1000;

/** A RocketMQ server, whose state persists when its pod is replaced. */
export interface PodServer {
  readonly container: SimulatedContainer;
  /** The address in its pod's status. */
  readonly ip: string;
  /** The name that the user's files have for that address. */
  readonly host: string;
  /** Until this is true, its pod stays pending. */
  mayStart: boolean;
}

export interface PodSurroundings {
  readonly plane: ControlPlane;
  readonly volumes: PodVolumes;
  /** Keyed by `serverNameOf`. */
  readonly servers: ReadonlyMap<string, PodServer>;
  readonly mqadmin: Mqadmin;
  readonly signal: AbortSignal;
  /** Called when the server of a terminating pod has stopped. It may throw. */
  readonly onStopped: (server: PodServer) => Promise<void>;
}

/** Replaces the addresses of pods by their names, so that settings can be compared with those of the plan. */
export function withHostNames(pod: Pod, servers: PodSurroundings['servers']): Pod {
  const named = [...servers.values()].reduce(
    (text, { ip, host }) => text.replaceAll(`${ip}:`, `${host}:`),
    JSON.stringify(pod),
  );
  return JSON.parse(named) as Pod;
}

/** Runs one pod from its creation to its deletion. */
export class PodWorker {
  /** The latest version of the pod. */
  pod: Pod;
  log = '';
  readonly #around: PodSurroundings;
  #running: SimulatedContainer | null = null;
  #isShutdownAsked = false;

  constructor(pod: Pod, around: PodSurroundings) {
    this.pod = pod;
    this.#around = around;
  }

  /** Throws if a server cannot start, or ends in a way that no runbook intends. */
  async run(): Promise<void> {
    const { plane } = this.#around;
    const { name, uid } = this.pod.metadata;
    await plane.send('POST', `${this.#path}/binding`, { metadata: { name, uid }, target: { name: nodeName } });
    if (this.pod.spec.restartPolicy === 'Never') return await this.#runAdmin();
    await this.#runServer();
    await plane.send('DELETE', this.#path, { gracePeriodSeconds: 0, preconditions: { uid } });
  }

  /** Runs a script, or `mqshutdown`, which like the real one only signals the server. */
  exec(words: readonly string[]): string {
    const role = this.#running?.process.isRunning ? this.#running.process.program.role : null;
    if (role !== null && words[1] === '-c') return this.#running!.process.runInFolder(words[2]!);
    if (words.join(' ') !== `sh mqshutdown ${role}`)
      throw new Error(`${words.join(' ')} stops no server in ${this.pod.metadata.name}.`);
    this.#isShutdownAsked = true;
    return `Send shutdown request to mq${role} OK\n`;
  }

  async #runAdmin(): Promise<void> {
    const { image, command } = containerOf(this.pod, this.#around.volumes);
    const [shell, program, ...words] = command;
    if (shell !== 'sh' || program !== 'mqadmin') throw new Error(`${image} cannot run ${command.join(' ')}.`);
    this.log = await this.#around.mqadmin(versionOf(image), words);
    await this.#report('Succeeded', false);
  }

  async #runServer(): Promise<void> {
    const { plane, volumes, servers, signal, onStopped } = this.#around;
    const { metadata, spec } = this.pod;
    const server = servers.get(serverNameOf(this.pod));
    if (server === undefined) throw new Error(`No manifest had the pod ${metadata.name} before the upgrade.`);
    const { process } = server.container;
    await this.#until(() => server.mayStart || this.#isTerminating);
    if (this.#isTerminating) return;
    await volumes.refresh(plane);
    server.container.remove();
    await server.container.up(containerOf(withHostNames(this.pod, servers), volumes));
    this.#running = server.container;
    const isEnding = () => this.#isTerminating || this.#isShutdownAsked || !process.isRunning;
    if (spec.containers[0]!.readinessProbe !== undefined) {
      await this.#report('Running', false);
      while (!isEnding() && !(await process.member.prepared.isReady())) await delay(pollMs, null, { signal });
    }
    if (!isEnding()) await this.#report('Running', true);
    await this.#until(isEnding);
    await this.#stop(server.container);
    await delay(relistMs, null, { signal });
    if (!this.#isTerminating)
      throw new Error(`${metadata.name} was shut down before it was terminating, so Kubernetes would restart it.`);
    await onStopped(server);
  }

  /** The first process of the images is a shell that ignores SIGTERM, so only `mqshutdown` or SIGKILL ends a server. */
  async #stop({ process }: SimulatedContainer): Promise<void> {
    const { metadata, spec } = this.pod;
    // A NameServer has no data, so the test does not wait for the end of its grace period.
    const graceMs = process.program.role === 'namesrv' ? 0 : spec.terminationGracePeriodSeconds! * 1000;
    const killMs = performance.now() + graceMs;
    await this.#until(() => this.#isShutdownAsked || !process.isRunning || performance.now() >= killMs);
    if (!process.isRunning)
      throw process.member.prepared.process.unexpectedExit ?? new Error(`${metadata.name} was killed.`);
    if (this.#isShutdownAsked) return await process.stop();
    await process.kill();
    if (graceMs > 0) throw new Error(`${metadata.name} was killed at the end of its grace period.`);
  }

  async #report(phase: 'Running' | 'Succeeded', ready: boolean): Promise<void> {
    const { name, image } = this.pod.spec.containers[0]!;
    const state = phase === 'Running' ? { running: {} } : { terminated: { exitCode: 0 } };
    const status = {
      phase,
      podIP: this.#around.servers.get(serverNameOf(this.pod))?.ip,
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: new Date() }],
      containerStatuses: [{ name, image, ready, state }],
    };
    await this.#around.plane.send('PATCH', `${this.#path}/status`, { status });
  }

  async #until(holds: () => boolean): Promise<void> {
    while (!holds()) await delay(pollMs, null, { signal: this.#around.signal });
  }

  get #isTerminating(): boolean {
    return this.pod.metadata.deletionTimestamp !== undefined;
  }

  get #path(): string {
    return `/api/v1/namespaces/${namespaceOf(this.pod)}/pods/${this.pod.metadata.name}`;
  }
}
