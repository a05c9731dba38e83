import type { LabProcess } from '../machine/processes.ts';
import type { Link } from '../network/link.ts';
import type { Profile } from '../settings/profile.ts';
import type { Role } from '../settings/role.ts';

/** Something that can happen to a server. */
export interface Fault {
  /** As steps and reports say it: "the master is killed". */
  readonly what: string;
  /** How the lab does it, for lists. */
  readonly how: string;
  /** Only Switchlab's own server can have it. */
  readonly isOwn?: true;
  /** It shows in no signal and on no link. */
  readonly isInternal?: true;
  readonly endsProcess?: boolean;
  /** Of a fault at a failpoint: gives the order now, so that `inject` can wait for it after a later step. */
  arm?(server: FaultyServer): void;
  /** Throws `Unsupported` when a server cannot have it, and `Inconclusive` when it did not take effect. */
  inject(server: FaultyServer): Promise<void> | void;
  /** Ends it. A server that had ended serves again when this resolves. */
  mend(server: FaultyServer): Promise<void> | void;
}

/** A server of a running cluster, as faults reach it. */
export interface FaultyServer {
  readonly name: string;
  readonly process: FaultyProcess;
  /** What its process has in its environment: a server of ours finds there where the lab leaves orders for it. */
  readonly env: Readonly<Record<string, string>>;
  /** Every network path between it and other servers; none where connections are direct. */
  readonly links: readonly FaultyLink[];
}

export interface FaultyProcess {
  /** Ends it at once; resolves when it is gone. */
  kill(): Promise<void>;
  /** Ends it as operators do. */
  stop(): Promise<void>;
  /** Stops it in its tracks: its sockets stay open and silent. */
  pause(): void;
  /** Nothing for one that is not paused. */
  resume(): void;
  /** Starts it with the data that it has; resolves when it serves. Nothing for one that runs. */
  start(): Promise<void>;
}

export interface FaultyLink {
  readonly link: Link;
  /** The server opens the connection; otherwise it accepts it. */
  readonly isOutgoing: boolean;
  /** Role of the server at the other end. */
  readonly peer: Role;
}

/** A process of the lab in this form. */
export function faultyProcess(process: LabProcess, deadlines: Profile['deadlines']): FaultyProcess {
  return {
    kill: () => process.kill(),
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
