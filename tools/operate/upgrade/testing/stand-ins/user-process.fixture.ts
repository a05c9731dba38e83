import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Role } from '../../../../lab/settings/role.ts';
import { PreparedProcess } from '../../../../lab/cluster/prepared-process.ts';
import type { TimelineRecorder } from '../../../../lab/run/timeline.ts';
import { keepAllMessagesSettings } from '../../../../lab/settings/keep-all-messages.ts';
import type { Profile } from '../../../../lab/settings/profile.ts';
import type { Settings } from '../../../../base/input/settings-file.ts';
import { referenceTarget } from '../../../../lab/targets/reference.ts';
import type { Target } from '../../../../lab/targets/target.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import type { SimulatedAddresses } from './addresses.fixture.ts';
import { pairsIn } from './image.fixture.ts';

/** A RocketMQ server as one of the user's machines would start it. */
export interface StandInProgram {
  readonly role: Role;
  /** The RocketMQ release, such as `4.9.4`. */
  readonly version: string;
  /** The local path of its configuration file; null if it has none of the user's. */
  readonly conf: string | null;
  /** The settings from its file plus defaults, with the user's addresses and paths. */
  readonly pairs: Readonly<Record<string, string>>;
  /** The local address on which it listens. */
  readonly listens: string;
  /** Maps a path on the simulated machine to a local path. */
  readonly place: (path: string) => string;
  /**
   * Whether other servers can reach it at the address that it announces. `undefined` means the default: its own view of
   * its address.
   */
  readonly isReached: (announced: string | undefined) => boolean;
}

export interface StandInEnvironment {
  readonly addresses: SimulatedAddresses;
  readonly profile: Profile;
  /** The folder for logs and for data that processes write outside the user's files. */
  readonly scratch: string;
  readonly note: TimelineRecorder;
}

export const defaultPorts = { namesrv: 9876, controller: 9878, broker: 10911 } as const;

/** A process of the reference server that stands in for one of the user's servers. */
export class StandInServerProcess {
  readonly member: SiteMember;
  readonly #around: StandInEnvironment;
  #program: StandInProgram;

  /** @param joins the process does not run until the upgrade starts it */
  constructor(name: string, program: StandInProgram, joins: boolean, around: StandInEnvironment) {
    this.#program = program;
    this.#around = around;
    const { role, pairs, listens } = program;
    const config = this.#config();
    const prepared = new PreparedProcess({
      name,
      role,
      target: targetOf(program),
      folder: path.join(around.scratch, 'processes', name),
      config,
      homeFiles: {},
      hosts: {},
      dials: {},
      serves: [{ role, listens }],
      evidenceFolder: path.join(around.scratch, 'logs'),
      environment: around.profile.environment,
      note: around.note,
    });
    const store = { namesrv: undefined, controller: config.controllerStorePath, broker: config.storePathRootDir }[role];
    this.member = {
      name,
      role,
      group: pairs.brokerName ?? null,
      replaces: null,
      joins,
      address: listens,
      controllerAddress: role === 'controller' ? listens : null,
      storeFolder: store === undefined ? null : String(store),
      prepared,
      labels: {},
    };
  }

  /** The program that the process runs or last ran. */
  get program(): StandInProgram {
    return this.#program;
  }

  get isRunning(): boolean {
    return this.member.prepared.process.state === 'running';
  }

  get pid(): number | undefined {
    return this.member.prepared.process.pid;
  }

  /** Runs a script that begins with `cd` in a real shell, in the place that the server has for that folder. */
  runInFolder(script: string): string {
    const local = script.replace(
      /(?<=^\(?)cd (\S+)/,
      (_, folder: string) => `cd ${folder === '~/store' ? this.member.storeFolder : this.#program.place(folder)}`,
    );
    if (local === script) throw new Error(`${this.member.name} cannot run ${script}.`);
    return execFileSync('sh', ['-c', local], { encoding: 'utf8' });
  }

  /** The settings that the broker has written to its file since it started, translated to the user's addresses. */
  get writtenSettings(): [key: string, value: string][] {
    const { config, configFile } = this.member.prepared;
    return Object.entries(pairsIn(readFileSync(configFile, 'utf8')))
      .filter(([key, value]) => key !== 'rocketmqHome' && String(config[key]) !== value)
      .map(([key, value]) => [key, this.#around.addresses.toUser(value)]);
  }

  async start(program: StandInProgram): Promise<void> {
    if (this.isRunning) throw new Error(`${this.member.name} cannot start: its port and its store are in use.`);
    this.#program = program;
    const serves = [{ role: program.role, listens: program.listens }];
    this.member.prepared.reconfigure({ target: targetOf(program), config: this.#config(), serves });
    await this.member.prepared.process.start();
  }

  /** Stops the process gracefully, as `mqshutdown` does. */
  async stop(): Promise<void> {
    await this.member.prepared.process.stop(this.#around.profile.deadlines.stop);
  }

  async kill(): Promise<void> {
    if (this.isRunning) await this.member.prepared.process.kill();
  }

  #config(): Settings {
    const { addresses, profile } = this.#around;
    const { role, pairs, listens, place, isReached } = this.#program;
    const config = Object.entries(pairs).map(([key, value]) => [
      key,
      value.startsWith('/') ? place(value) : addresses.toLocal(value),
    ]);
    const announced = (key: string) => ({ [key]: isReached(pairs[key]) ? '127.0.0.1' : '127.0.0.2' });
    return {
      ...Object.fromEntries(config),
      ...(role === 'controller' ? {} : { listenPort: listens.split(':')[1]!, bindAddress: '127.0.0.1' }),
      ...(role === 'broker'
        ? { ...keepAllMessagesSettings, ...announced('brokerIP1'), ...announced('brokerIP2') }
        : {}),
      ...profile.keys[role],
    };
  }
}

function targetOf({ version }: StandInProgram): Target {
  return referenceTarget(version.startsWith('4.') ? 'old' : 'new');
}
