import type { PortSource } from '../../../../lab/machine/ports.ts';
import type { StandInEnvironment, StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart, ManualWork } from '../../../../lab/upgrade/instructions/instruction.ts';

/** A simulation of the user's machines, on which a runbook's commands can be run. */
export interface StandIn {
  /** All processes that run before or after the upgrade. */
  readonly processes: readonly StandInServerProcess[];
  /** Simulates a command, based on the current files. Resolves with its output, or throws its error message. */
  run(command: CommandPart): Promise<string>;
  /**
   * Simulates the work that the runbook leaves to the operator. Absent if such work has no effect on these machines.
   */
  doByHand?(work: ManualWork, host: string | null): Promise<void> | void;
}

export type Mqadmin = (version: string, words: readonly string[]) => Promise<string>;

export interface UsersFiles extends StandInEnvironment {
  /** The folder with the user's files as given to the rehearsal. */
  readonly folder: string;
  readonly ports: PortSource;
  readonly mqadmin: Mqadmin;
}

/** Creates the simulated machines for the files, without starting anything. */
export type StandInFactory = (files: UsersFiles) => Promise<StandIn>;
