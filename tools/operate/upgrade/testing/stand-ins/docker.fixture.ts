import path from 'node:path';
import { servicesIn } from './compose-file.fixture.ts';
import { SimulatedContainer } from './container.fixture.ts';
import { versionOf } from './image.fixture.ts';
import type { Restart, StandInFactory, StandIn, UsersFiles } from './stand-in.fixture.ts';
import type { StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';

/** @param projects the host address for each project folder */
export function dockerHosts(projects: Readonly<Record<string, string>>): StandInFactory {
  return async (files) => {
    const { folder, addresses, ports } = files;
    const services = Object.entries(projects).flatMap(([project, host]) =>
      servicesIn(path.join(folder, project)).map((service) => ({ project, host, service })),
    );
    for (const { host, service } of services)
      await addresses.publish(
        host,
        service.ports.map(({ published }) => published),
        ports,
      );
    const containers = new Map<string, SimulatedContainer>();
    for (const { project, host, service } of services) {
      const name = `${project.replaceAll('/', '-')}-${service.name}`;
      const options = {
        name,
        host,
        service,
        ownPort: await ports.reserveBroker(),
        isReachedItself: false,
        joins: service.command.includes('mqcontroller'),
      };
      containers.set(path.join(project, service.name), new SimulatedContainer(options, files));
    }
    return new Docker(files, containers);
  };
}

class Docker implements StandIn {
  readonly #files: UsersFiles;
  readonly #containers: ReadonlyMap<string, SimulatedContainer>;

  /** @param containers keyed by project and service, such as `mq1/broker` */
  constructor(files: UsersFiles, containers: ReadonlyMap<string, SimulatedContainer>) {
    this.#files = files;
    this.#containers = containers;
  }

  get processes(): StandInServerProcess[] {
    return [...this.#containers.values()].map(({ process }) => process);
  }

  restarts(): Restart[] {
    return [...this.#containers].flatMap(([key, container]) => {
      const services = servicesIn(path.join(this.#files.folder, path.dirname(key)));
      return container.restarts(services.find(({ name }) => name === path.basename(key))!);
    });
  }

  async run({ argv: [program, ...args], host, beside }: CommandPart): Promise<string> {
    if (program !== 'docker') throw new Error(`${program}: command not found on a machine with containers`);
    const project = path.dirname(beside ?? '.');
    if (beside !== undefined && path.basename(project) !== host) throw new Error(`${host} has no folder ${project}.`);
    return await this.#run(project, args);
  }

  async #run(project: string, words: readonly string[]): Promise<string> {
    const [first, ...rest] = words;
    if (first === 'pull') return versionOf(rest[0]!);
    if (first === 'compose') return await this.#compose(project, rest);
    const image = rest.findIndex((word) => word.includes('/rocketmq:'));
    if (first !== 'run' || image === -1) throw new Error(`docker ${words.join(' ')}: nobody knows that here.`);
    return await this.#inside(rest.slice(image + 1), rest[image]!, null);
  }

  async #compose(project: string, [verb, ...rest]: readonly string[]): Promise<string> {
    if (verb === 'ps')
      return servicesIn(path.join(this.#files.folder, project))
        .map(({ name }) => name)
        .join('\n');
    const { options, service, command } = parsed(rest);
    const found = servicesIn(path.join(this.#files.folder, project)).find(({ name }) => name === service);
    const container = this.#containers.get(path.join(project, service));
    if (found === undefined || container === undefined) throw new Error(`no such service: ${service}`);
    if (verb === 'exec') {
      if (!container.process.isRunning) throw new Error(`service "${service}" is not running`);
      return await this.#inside(command, container.image, container);
    }
    if (verb === 'up' && options.includes('-d') && options.includes('--no-deps')) await container.up(found);
    // `stop` kills the server, because the container's first process is a shell that does not forward signals.
    else if (verb === 'stop') await container.process.kill();
    else if (verb === 'rm' && options.includes('-f')) container.remove();
    else throw new Error(`docker compose ${verb} ${rest.join(' ')}: nobody knows that here.`);
    return '';
  }

  async #inside([shell, program, ...words]: readonly string[], image: string, container: SimulatedContainer | null) {
    const version = versionOf(image);
    if (shell === 'sh' && program === 'mqadmin') {
      const printed = await this.#files.mqadmin(version, words);
      if (words[0] === 'updateBrokerConfig') this.#takeOverSettings(words);
      return printed;
    }
    if (shell === 'sh' && program === '-c' && container !== null) return container.process.runInFolder(words[0]!);
    if (shell !== 'sh' || program !== 'mqshutdown' || container === null)
      throw new Error(`${image} has no ${program} that could be run so.`);
    await container.end(words[0] ?? '');
    return '';
  }

  #takeOverSettings(words: readonly string[]): void {
    const { addresses } = this.#files;
    for (const container of this.#containers.values())
      if (words.includes(addresses.toUser(container.process.member.address))) container.takeOverSettings();
  }
}

/** Splits Compose arguments into options, service and command. `-t` takes a value. */
function parsed(words: readonly string[]) {
  const at = words.findIndex((word, i) => !word.startsWith('-') && words[i - 1] !== '-t');
  return { options: words.slice(0, at), service: words[at] ?? '', command: words.slice(at + 1) };
}
