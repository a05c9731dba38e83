import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import type { SimulatedService } from './compose-file.fixture.ts';
import { defaultStoreSettings, placeInContainer, placeOnMachine, serverStartedBy } from './image.fixture.ts';
import type { Restart } from './stand-in.fixture.ts';
import {
  defaultPorts,
  type StandInProgram,
  type StandInEnvironment,
  StandInServerProcess,
} from './user-process.fixture.ts';

export interface ContainerOptions {
  readonly name: string;
  /** The address of the container's host, or its own address in a shared network. */
  readonly host: string;
  readonly service: SimulatedService;
  /** The local port on which it listens if its port is not published. */
  readonly ownPort: number;
  /** Whether other servers can reach the container at its own address, as with pods. */
  readonly isReachedItself: boolean;
  /** The container does not run until the upgrade starts it. */
  readonly joins: boolean;
}

export class SimulatedContainer {
  readonly process: StandInServerProcess;
  readonly #options: ContainerOptions;
  readonly #around: StandInEnvironment;
  #service: SimulatedService;

  constructor(options: ContainerOptions, around: StandInEnvironment) {
    this.#options = options;
    this.#around = around;
    this.#service = options.service;
    this.process = new StandInServerProcess(options.name, this.#program(), options.joins, around);
  }

  get image(): string {
    return this.#service.image;
  }

  /**
   * Returns how the server would come back in this container, if it runs, and in a new one.
   * @param service the current definition of the container
   */
  restarts(service: SimulatedService, releaseSource?: string): Restart[] {
    const { process } = this;
    const recreated = this.#program(service, `${this.#layer}-recreated`);
    return [
      ...(process.isRunning ? [{ process, cause: 'a crash', program: this.#program() }] : []),
      {
        process,
        cause: 'the recreation of its container',
        program: recreated,
        ...(releaseSource && { releaseSource }),
      },
    ];
  }

  /**
   * Simulates `docker compose up`: a running container with an unchanged definition keeps running; any other is
   * recreated or started.
   */
  async up(service: SimulatedService): Promise<void> {
    const isSame = JSON.stringify(service) === JSON.stringify(this.#service);
    if (this.process.isRunning && isSame) return;
    await this.process.kill();
    if (!isSame) this.remove();
    this.#service = service;
    await this.process.start(this.#program());
  }

  /** Simulates `mqshutdown` inside the container. */
  async end(role: string): Promise<void> {
    const { isRunning, program, member } = this.process;
    if (!isRunning || role !== program.role) throw new Error(`No mq${role} running in ${member.name}.`);
    await this.process.stop();
  }

  /** Removes the container and all its data that is not on a volume. */
  remove(): void {
    if (this.process.isRunning) throw new Error(`${this.#options.name} runs: stop it before you remove it.`);
    rmSync(this.#layer, { recursive: true, force: true });
  }

  /**
   * Copies the settings that the broker wrote back into the user's file, translated to the user's addresses. 4.x
   * replaces the file instead of writing to it, so a mounted file stays unchanged.
   */
  takeOverSettings(): void {
    const { file, pairs, version, distribution } = serverStartedBy(this.#service);
    if (file === null || version.startsWith('4.')) return;
    const changed = this.process.writtenSettings.map(([key, value]) => [
      key,
      placeInContainer(value, this.#service, this.#layer),
    ]);
    writeFileSync(file, propertiesText({ rocketmqHome: distribution, ...pairs, ...Object.fromEntries(changed) }));
  }

  get #layer(): string {
    return path.join(this.#around.scratch, 'containers', this.#options.name);
  }

  #program(service = this.#service, layer = this.#layer): StandInProgram {
    const { role, version, file, pairs } = serverStartedBy(service);
    const { NAMESRV_ADDR: namesrvAddr = '' } = service.environment;
    const { host, ownPort, isReachedItself } = this.#options;
    const port = Number(pairs.listenPort ?? defaultPorts[role]);
    const published = isReachedItself ? port : service.ports.find(({ target }) => target === port)?.published;
    return {
      role,
      version,
      conf: file,
      pairs: { ...defaultStoreSettings[role], ...(role === 'broker' ? { namesrvAddr } : {}), ...pairs },
      listens:
        published === undefined ? `127.0.0.1:${ownPort}` : this.#around.addresses.toLocal(`${host}:${published}`),
      place: (inside) => placeOnMachine(inside, service, layer),
      isReached: (announced) => (announced === undefined ? isReachedItself : announced === host),
    };
  }
}
