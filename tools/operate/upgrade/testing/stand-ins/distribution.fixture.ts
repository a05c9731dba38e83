import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import type { Role } from '../../../../lab/settings/role.ts';
import { type HostStart, programOnHost, publishPorts } from './host-program.fixture.ts';
import { pairsIn } from './image.fixture.ts';
import type { Restart, StandInFactory, StandIn, UsersFiles } from './stand-in.fixture.ts';
import { StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart, ManualWork } from '../../../../lab/upgrade/instructions/instruction.ts';
import { waitForRoleExitCommand } from '../../../../lab/upgrade/instructions/exit-wait.ts';

export interface Releases {
  readonly old: string;
  readonly new: string;
}

/**
 * Simulates machines with unpacked RocketMQ distributions and a shell on each.
 * @param hosts the host of each configuration file
 */
export function distributionHosts(hosts: Readonly<Record<string, string>>, releases: Releases): StandInFactory {
  return async (files) => {
    const machines = new Map<string, Machine>();
    for (const [file, host] of Object.entries(hosts)) {
      const machine = machines.get(host) ?? new Machine(host, joins(file, releases) ? newAlone(releases) : releases);
      machines.set(host, machine);
      await publishPorts(startOf(file, host, releases.old), files);
    }
    // Create the processes only after all ports are published, because their configurations refer to each other.
    for (const [file, host] of Object.entries(hosts)) {
      const program = programOnHost(startOf(file, host, releases.old), files);
      const process = new StandInServerProcess(path.basename(file, '.conf'), program, joins(file, releases), files);
      machines.get(host)!.processes.set(file, process);
    }
    return new Distributions(machines, files);
  };
}

class Machine {
  /** Keyed by configuration file. */
  readonly processes = new Map<string, StandInServerProcess>();
  readonly host: string;
  readonly #releases: Releases;
  #hasNew: boolean;
  #entered: keyof Releases = 'old';

  constructor(host: string, releases: Releases) {
    this.host = host;
    this.#releases = releases;
    this.#hasNew = releases.old === releases.new;
  }

  /** The release whose folder is the shell's working folder. */
  get version(): string {
    return this.#releases[this.#entered];
  }

  /** Null until the new release is installed. */
  get newVersion(): string | null {
    return this.#hasNew ? this.#releases.new : null;
  }

  install(): void {
    this.#hasNew = true;
  }

  use(release: keyof Releases): void {
    if (release === 'new' && !this.#hasNew) throw new Error(`${this.host} has no new release yet.`);
    this.#entered = release;
  }

  running(role: string): StandInServerProcess[] {
    return [...this.processes.values()].filter(({ isRunning, program }) => isRunning && program.role === role);
  }
}

class Distributions implements StandIn {
  readonly #machines: ReadonlyMap<string, Machine>;
  readonly #files: UsersFiles;

  constructor(machines: ReadonlyMap<string, Machine>, files: UsersFiles) {
    this.#machines = machines;
    this.#files = files;
  }

  get processes(): StandInServerProcess[] {
    return [...this.#machines.values()].flatMap(({ processes }) => Array.from(processes.values()));
  }

  restarts(): Restart[] {
    return [...this.#machines.values()].flatMap(({ host, processes, version }) =>
      Array.from(processes, ([file, process]) => {
        const program = programOnHost(startOf(file, host, version), this.#files);
        return { process, cause: 'the usual start command', program, releaseSource: host };
      }),
    );
  }

  async run({ argv: [shell, script, ...args], host }: CommandPart): Promise<string> {
    if (shell === 'sh' && script === 'bin/mqadmin') return await this.#ask(args);
    // The simulated mqshutdown returns after the exit, and the real wait would see the servers of other tests.
    if ((['namesrv', 'controller', 'broker'] as const).some((role) => waitForRoleExitCommand(role)[2] === args[0]))
      return '';
    if (shell === 'sh' && script === '-c') return this.#machineOf(host).running('broker')[0]!.runInFolder(args[0]!);
    if (shell !== 'sh' || script !== 'bin/mqshutdown') throw new Error(`${shell} ${script}: command not found`);
    await shutDown(this.#machineOf(host), args[0] ?? '');
    return '';
  }

  async doByHand({ task, path: file = '' }: ManualWork, host: string | null): Promise<void> {
    const machine = this.#machineOf(host);
    if (task === 'install') machine.install();
    if (task === 'use new release') machine.use('new');
    if (task === 'use old release') machine.use('old');
    if (task === 'start') await this.#start(machine, file);
  }

  /** Runs `mqadmin` of the new release, which any of the machines may have installed. */
  async #ask(words: readonly string[]): Promise<string> {
    const version = [...this.#machines.values()].find(({ newVersion }) => newVersion !== null)?.newVersion;
    if (version === undefined || version === null)
      throw new Error('No machine has the mqadmin of the new release yet.');
    const printed = await this.#files.mqadmin(version, words);
    if (words[0] === 'updateBrokerConfig') this.#takeOverSettings(words);
    return printed;
  }

  /** Copies the settings that a broker wrote back into the user's file. */
  #takeOverSettings(words: readonly string[]): void {
    const { addresses, folder, scratch } = this.#files;
    for (const { host, processes } of this.#machines.values())
      for (const [file, { member, writtenSettings }] of processes) {
        if (!words.includes(addresses.toUser(member.address))) continue;
        const conf = path.join(folder, file);
        const root = path.join(scratch, 'machines', host);
        const written = writtenSettings.map(([key, value]) => [key, value.replace(root, '')]);
        const text = propertiesText({ ...pairsIn(readFileSync(conf, 'utf8')), ...Object.fromEntries(written) });
        writeFileSync(conf, text);
      }
  }

  async #start({ host, processes, version }: Machine, file: string) {
    const process = processes.get(file);
    if (process === undefined) throw new Error(`${host} has no ${file}.`);
    const invocation = programOnHost(startOf(file, host, version), this.#files);
    if (invocation.role === 'controller' && version.startsWith('4.'))
      throw new Error(`${version} has no bin/mqcontroller.`);
    await process.start(invocation);
  }

  #machineOf(host: string | null): Machine {
    const machine = this.#machines.get(host ?? '');
    if (machine === undefined) throw new Error(`There is no machine ${host}.`);
    return machine;
  }
}

/** Simulates `mqshutdown`, which stops every process of the role on the machine. */
async function shutDown(machine: Machine, role: string): Promise<void> {
  const running = machine.running(role);
  if (running.length === 0) throw new Error(`No mq${role} running on ${machine.host}.`);
  await Promise.all(running.map((process) => process.stop()));
}

/** Whether the upgrade adds this server. Before 5.0 there were no controllers, so they are started on new machines. */
function joins(conf: string, { old }: Releases): boolean {
  return conf.startsWith('controller') && old.startsWith('4.');
}

const newAlone = (releases: Releases): Releases => ({ old: releases.new, new: releases.new });

/** Derives the role from the file name: `broker-a-0.conf` is a broker. */
function startOf(conf: string, host: string, version: string): HostStart {
  const role = /^(namesrv|controller|broker)/.exec(path.basename(conf))![1] as Role;
  return { host, role, version, conf };
}
