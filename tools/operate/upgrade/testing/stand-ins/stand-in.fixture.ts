import type { PortSource } from '../../../../lab/machine/ports.ts';
import type { StandInEnvironment, StandInProgram, StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart, ManualWork } from '../../../../lab/upgrade/instructions/instruction.ts';

/** How a server would come back from an unplanned restart. */
export interface Restart {
  readonly process: StandInServerProcess;
  /** For messages, such as `a reboot`. */
  readonly cause: string;
  readonly program: StandInProgram;
  /** Names the place that sets the release, if the platform cannot give each server its own. */
  readonly releaseSource?: string;
}

/** A simulation of the user's machines, on which a runbook's commands can be run. */
export interface StandIn extends Partial<AsyncDisposable> {
  /** All processes that run before or after the upgrade. */
  readonly processes: readonly StandInServerProcess[];
  /** Something that went wrong outside a command, on a platform that acts by itself. */
  readonly failure?: Error | null;
  /** Starts a server before the upgrade. Absent if the process can be started directly. */
  start?(process: StandInServerProcess): Promise<void>;
  /** Returns every way in which each server could be restarted now. Throws if one of them would not start. */
  restarts(): Promise<Restart[]> | Restart[];
  /** Simulates a command, based on the current files. Resolves with its output, or throws its error message. */
  run(command: CommandPart): Promise<string>;
  /** Runs a printed check in a real shell, and throws if it fails. Absent if the platform's tools are simulated. */
  runCheck?(line: string): Promise<string>;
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
