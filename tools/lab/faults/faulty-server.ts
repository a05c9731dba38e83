import type { LabProcess } from '../machine/processes.ts';
import type { Link } from '../network/link.ts';
import type { Profile } from '../settings/profile.ts';
import type { Role } from '../settings/role.ts';
import type { Internals } from './internals.ts';

export interface Fault {
  /** The phrase in steps and reports, such as "is killed". */
  readonly what: string;
  /** A description of the mechanism, for `list faults`. */
  readonly how: string;
  /** Only Switchlab's own server supports the fault. */
  readonly isOwn?: true;
  /** Why no other server supports it, even in simulation. */
  readonly whyOnlyOwn?: string;
  /** The only kind of server that can have the fault. */
  readonly role?: Role;
  /** The fault acts inside the server, and leaves no signal or link event in the timeline. */
  readonly isInternal?: true;
  readonly endsProcess?: boolean;
  /** The fault acts on links. For a host or site, it spares those that stay inside. */
  readonly isOfLinks?: true;
  /** For a failpoint fault: activates the order now, so that `inject` can wait for it after a later step. */
  arm?(server: FaultyServer): void;
  /** Throws `Unsupported` if the server does not support the fault, and `Inconclusive` if it did not take effect. */
  inject(server: FaultyServer): Promise<void> | void;
  /** Clears the fault. A server that the fault stopped is ready again when this resolves. */
  mend(server: FaultyServer): Promise<void> | void;
}

export interface FaultyServer {
  readonly name: string;
  readonly process: FaultyProcess;
  readonly internals: Internals;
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
  /** Does nothing unless the process is paused. */
  resume(): void;
  /** Starts the process with its existing data, and resolves when it is ready. Does nothing if it is running. */
  start(): Promise<void>;
}

export interface FaultyLink {
  readonly link: Link;
  readonly isOutgoing: boolean;
  /** What is at the other end. */
  readonly peer: Role | 'clients';
}

export function faultyProcess(process: LabProcess, deadlines: Profile['deadlines']): FaultyProcess {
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
