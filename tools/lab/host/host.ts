import type { Internals } from '../faults/internals.ts';
import type { Folder } from '../machine/folders.ts';
import type { PortSource } from '../machine/ports.ts';
import type { LabProcess, ProcessSpec } from '../machine/processes.ts';
import type { Proxy } from '../network/proxy.ts';
import type { Role } from '../settings/role.ts';
import type { Target } from '../targets/target.ts';
import type { Targets } from '../targets/targets.ts';

/**
 * Where a cluster runs: in real processes, or in the simulator. The host also provides the clock and the sockets of the
 * lab's thread, through Node's own functions, so that the lab's clients need no second interface.
 */
export interface Host {
  /** Null if connections are direct, and cannot be cut. */
  readonly createProxy: ((ends: ProxyEnds) => Promise<Proxy>) | null;
  /** The parent of the folders of a cluster's processes. */
  createFolder(): Promise<Folder>;
  createPorts(): PortSource;
  /** The targets as this host launches them. */
  adapt(targets: Targets): Targets;
  /** @param hasFailpoints whether the processes can have faults at failpoints and of their disks */
  launcher(targets: Targets, hasFailpoints: boolean): Promise<Launcher>;
  /** Throws `Unsupported` unless the processes are real. @param what completes "It needs real processes for" */
  requireReal(what: string): void;
}

/** The id of the error of `requireReal`. */
export const needsRealProcesses = 'needs-real-processes';

export interface ProxyEnds {
  /** The process or the clients that connect through the proxy. */
  readonly from: string;
  /** Each is `host:port`. */
  readonly listen: string;
  readonly upstream: string;
}

export interface Launcher {
  /** Returns the environment variables that enable a process's failpoints, which may keep files in `folder`. */
  instrument(target: Target, roles: readonly Role[], folder: string): Record<string, string>;
  createProcess(spec: ProcessSpec): LabProcess;
  internalsOf(spec: ProcessSpec): Internals;
}
