import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Role } from '../../../../lab/settings/role.ts';
import { type HostStart, programOnHost, publishPorts } from './host-program.fixture.ts';
import type { Restart, StandInFactory, StandIn, UsersFiles } from './stand-in.fixture.ts';
import { type StandInProgram, StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart, ManualWork } from '../../../../lab/upgrade/instructions/instruction.ts';

/** @param hosts the host address for each folder of units */
export function systemd(hosts: Readonly<Record<string, string>>): StandInFactory {
  return async (files) => {
    const found = Object.entries(hosts).flatMap(([folder, host]) =>
      globSync(`${folder}/*.service`, { cwd: files.folder }).map((file) => new Unit(file, host, files)),
    );
    for (const unit of found) await publishPorts(unit.start, files);
    return new Systemd(found, files);
  };
}

/** A unit as of the last `daemon-reload`. */
class Unit {
  readonly file: string;
  readonly host: string;
  readonly #files: UsersFiles;
  #process: StandInServerProcess | null = null;
  #execStart = '';

  constructor(file: string, host: string, files: UsersFiles) {
    this.file = file;
    this.host = host;
    this.#files = files;
    this.reload();
  }

  get name(): string {
    return path.basename(this.file, '.service');
  }

  get process(): StandInServerProcess {
    this.#process ??= new StandInServerProcess(
      `${this.host}-${this.name}`,
      programOnHost(this.start, this.#files),
      false,
      this.#files,
    );
    return this.#process;
  }

  reload(): void {
    this.#execStart = /^ExecStart=(.*)$/m.exec(readFileSync(path.join(this.#files.folder, this.file), 'utf8'))![1]!;
  }

  get release(): string {
    return path.dirname(path.dirname(this.#execStart.split(' ')[0]!));
  }

  get start(): HostStart {
    const [program = '', option, conf = ''] = this.#execStart.split(' ');
    const role = /^mq(\w+)$/.exec(path.basename(program))![1] as Role;
    const version = /\d+\.\d+\.\d+/.exec(this.release)![0];
    const given = option === '-c' ? path.join(path.dirname(this.file), path.basename(conf)) : null;
    return { host: this.host, role, version, conf: given };
  }
}

class Systemd implements StandIn {
  readonly #units: readonly Unit[];
  readonly #files: UsersFiles;
  /** The installed release folders, each prefixed with its host. */
  readonly #installed: Set<string>;

  constructor(units: readonly Unit[], files: UsersFiles) {
    this.#units = units;
    this.#files = files;
    this.#installed = new Set(units.map(({ host, release }) => host + release));
  }

  get processes(): StandInServerProcess[] {
    return this.#units.map(({ process }) => process);
  }

  restarts(): Restart[] {
    return this.#units.flatMap((unit) => [
      { process: unit.process, cause: 'a crash', program: this.#programOf(unit) },
      {
        process: unit.process,
        cause: 'a reboot',
        program: this.#programOf(new Unit(unit.file, unit.host, this.#files)),
      },
    ]);
  }

  async run({ argv, host }: CommandPart): Promise<string> {
    const [program, verb = '', ...words] = argv;
    const home = /^(.*)\/bin\/mqadmin$/.exec(verb)?.[1];
    if (program === 'sh' && this.#installed.has(`${host}${home}`))
      return await this.#files.mqadmin(/\d+\.\d+\.\d+/.exec(home!)![0], words);
    if (program !== 'systemctl') throw new Error(`${argv.join(' ')}: command not found`);
    if (verb === 'daemon-reload') for (const unit of this.#on(host)) unit.reload();
    else {
      const unit = this.#on(host).find(({ name }) => name === words.at(-1));
      if (unit === undefined) throw new Error(`Unit ${words.at(-1)}.service not found on ${host}.`);
      if (verb === 'stop') await unit.process.stop();
      else if (verb === 'start') await unit.process.start(this.#programOf(unit));
      else if (verb !== 'cat' && verb !== 'status') throw new Error(`systemctl: nobody knows ${verb} here.`);
    }
    return '';
  }

  doByHand({ task, path: folder }: ManualWork, host: string | null): void {
    if (task === 'install') this.#installed.add(`${host}${folder}`);
  }

  #programOf(unit: Unit): StandInProgram {
    if (!this.#installed.has(unit.host + unit.release))
      throw new Error(`${unit.name}.service: Failed at step EXEC: there is no ${unit.release} on ${unit.host}.`);
    return programOnHost(unit.start, this.#files);
  }

  #on(host: string | null): Unit[] {
    return this.#units.filter((unit) => unit.host === host);
  }
}
