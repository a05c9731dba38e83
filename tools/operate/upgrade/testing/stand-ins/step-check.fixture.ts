// The checks that run after every runbook step, on all platforms.

import { statSync } from 'node:fs';
import type { StepsFile } from '../../runbook/steps-file.ts';
import type { Machines } from './machines.fixture.ts';
import { PlannedServer, type Start } from './planned-servers.fixture.ts';
import type { Restart } from './stand-in.fixture.ts';
import type { StandInProgram, StandInServerProcess } from './user-process.fixture.ts';

type Steps = Readonly<StepsFile['steps']>;

export class StepCheck {
  readonly #runbook: StepsFile;
  readonly #machines: Machines;
  readonly #first: ReadonlyMap<StandInServerProcess, StandInProgram>;
  /** The identities of the folders in which each server has been seen to keep its data. */
  readonly #stores = new Map<StandInServerProcess, (string | null)[]>();

  constructor(runbook: StepsFile, machines: Machines) {
    this.#runbook = runbook;
    this.#machines = machines;
    this.#first = new Map(machines.standIn.processes.map((process) => [process, process.program]));
    this.#noteStores();
  }

  /**
   * Throws if a store is lost, or if a server that restarted now would have the wrong release or settings.
   * @param done the number of `steps` that are done and not rolled back
   * @param started the servers that the last step has started
   */
  async assertAfter(steps: Steps, done: number, started: readonly StandInServerProcess[]): Promise<void> {
    const restarts = await this.#machines.standIn.restarts();
    const plans = new Map([...this.#first].map(([process, first]) => [process, this.#plan(process, first, steps)]));
    const problemsOf = (restart: Restart, isRunning: boolean): string[] => {
      const { process, program, cause, releaseSource } = restart;
      const plan = plans.get(process)!;
      const windowsOf = (shares: (other: Restart) => boolean): Start[] =>
        restarts.flatMap((restart) =>
          restart.process !== process && shares(restart) ? plans.get(restart.process)!.window(done) : [],
        );
      const deviation = plan.deviationOf(
        program,
        isRunning ? [plan.at(done)] : plan.window(done),
        windowsOf((other) => releaseSource !== undefined && other.releaseSource === releaseSource),
        windowsOf((other) => program.conf !== null && other.program.conf === program.conf),
      );
      const subject = `${process.member.name} ${isRunning ? 'runs' : `would come back after ${cause}`}`;
      return [
        ...(this.#findsStore(restart) ? [] : [`${subject} without its store.`]),
        ...(deviation === null ? [] : [`${subject} on ${deviation}.`]),
      ];
    };
    const problems = [
      ...started.flatMap((process) => problemsOf({ process, program: process.program, cause: 'the step' }, true)),
      ...restarts.flatMap((restart) => (plans.get(restart.process)!.hasRun(done) ? problemsOf(restart, false) : [])),
    ];
    if (problems.length > 0) throw new Error(problems.join('\n'));
    this.#noteStores();
  }

  #plan({ member }: StandInServerProcess, { version, pairs }: StandInProgram, steps: Steps): PlannedServer {
    const { servers, from, to } = this.#runbook;
    const known = servers.find(({ address }) => this.#machines.addresses.toLocal(address) === member.address);
    const first = { version: member.joins ? to! : version, pairs, runs: !member.joins };
    return new PlannedServer(known?.name ?? '', first, steps, from);
  }

  #findsStore({ process, program }: Restart): boolean {
    const found = storesOf(program);
    return (this.#stores.get(process) ?? []).every((known, i) => known === null || known === found[i]);
  }

  #noteStores(): void {
    for (const process of this.#first.keys())
      if (process.isRunning) this.#stores.set(process, storesOf(process.program));
  }
}

/** Identifies the data folders of a server, such that a deleted and recreated one differs. Null if one is missing. */
function storesOf({ role, pairs, place }: StandInProgram): (string | null)[] {
  const { storePathRootDir: root = '', storePathCommitLog = `${root}/commitlog`, controllerStorePath = '' } = pairs;
  const folders = { namesrv: [], controller: [controllerStorePath], broker: [root, storePathCommitLog] }[role];
  return folders.map((folder) => {
    const stats = statSync(place(folder), { bigint: true, throwIfNoEntry: false });
    return stats === undefined ? null : `${stats.ino} ${stats.birthtimeNs}`;
  });
}
