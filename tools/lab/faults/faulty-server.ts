import type { LabProcess } from '../machine/processes.ts';
import type { Link } from '../network/link.ts';
import type { Profile } from '../settings/profile.ts';
import type { Role } from '../settings/role.ts';
import type { ProcessInternals } from './internals.ts';

export interface Fault {
  /** The phrase in steps and reports, such as "is killed". */
  readonly what: string;
  /** A description of the mechanism, for `list faults`. */
  readonly how: string;
  /** Only the reference server supports the fault. */
  readonly isOwn?: true;
  /** The reason why only the reference server supports the fault, even in simulation. */
  readonly whyOnlyOwn?: string;
  /** The only kind of server that can have the fault. */
  readonly role?: Role;
  /** The fault acts inside the server, and leaves no signal or link event in the timeline. */
  readonly isInternal?: true;
  readonly endsProcess?: boolean;
  /**
   * True if the fault acts on network links. When it is applied to a whole host or site, the links within that host or
   * site are not affected.
   */
  readonly isOfLinks?: true;
  /**
   * Activates a failpoint fault now without waiting, so that a later step can call `inject` to wait until the failpoint
   * is reached.
   */
  arm?(server: FaultyServer): void;
  /**
   * Injects the fault. Throws `Unsupported` if the server does not support it, and `Inconclusive` if it did not take
   * effect.
   */
  inject(server: FaultyServer): Promise<void> | void;
  /** Clears the fault. A server that the fault stopped is ready again when this resolves. */
  mend(server: FaultyServer): Promise<void> | void;
}

export interface FaultyServer {
  readonly name: string;
  readonly process: FaultyProcess;
  readonly internals: ProcessInternals;
  /** All links between this server and others. Empty if connections are direct. */
  readonly links: readonly FaultyLink[];
  /** Another group's master that can listen at the address of this broker while it is stopped. */
  readonly stranger?: { start(): Promise<void>; stop(): Promise<void> };
}

export interface FaultyProcess {
  /** Kills the process, and resolves when it has exited. */
  kill(): Promise<void>;
  /** Ends the process without closing its connections. */
  silence(): Promise<void>;
  /** Shuts the process down gracefully. */
  stop(): Promise<void>;
  /** Suspends the process. Its sockets stay open and silent. */
  pause(): void;
  /** Resumes the process if it is paused, and otherwise does nothing. */
  resume(): void;
  /** Starts the process with its existing data, and resolves when it is ready. Does nothing if it is running. */
  start(): Promise<void>;
}

export interface FaultyLink {
  readonly link: Link;
  readonly isOutgoing: boolean;
  /** The role of the server at the other end of the link, or `clients`. */
  readonly peer: Role | 'clients';
}

export function createFaultyProcess(process: LabProcess, deadlines: Profile['deadlines']): FaultyProcess {
  return {
    kill: () => process.kill(),
    silence: () => process.silence(),
    stop: () => process.stop(deadlines.stop),
    pause: () => process.pause(),
    resume() {
      if (process.state === 'paused') process.resume();
    },
    async start() {
      if (process.state === 'running' || process.state === 'paused') return;
      await process.start();
      await process.waitReady(deadlines.ready);
    },
  };
}
