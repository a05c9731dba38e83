import type { ProcessInternals } from '../faults/internals.ts';
import type { Confinement, ServingProcess } from '../machine/confinement.ts';
import type { DisposableFolder } from '../machine/folders.ts';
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
  /** Creates a proxy for a link between servers. Null if connections are direct and so cannot be cut. */
  readonly createProxy: ((ends: ProxyEnds) => Promise<Proxy>) | null;
  /** Creates the folder that will contain the working folders of a cluster's processes. */
  createFolder(): Promise<DisposableFolder>;
  createPorts(): PortSource;
  /** Returns the targets, adapted to the way in which this host launches processes. */
  adapt(targets: Targets): Targets;
  /**
   * Returns the launcher that creates processes on this host.
   * @param hasFailpoints whether the processes must support failpoint faults and disk faults
   */
  launcher(targets: Targets, hasFailpoints: boolean): Promise<ProcessLauncher>;
  /**
   * Throws `Unsupported` if the processes are simulated.
   * @param what the feature that needs real processes. It completes the sentence "It needs real processes for".
   */
  requireReal(what: string): void;
}

/** The id of the error that `requireReal` throws. */
export const needsRealProcessesErrorId = 'needs-real-processes';

export interface ProxyEnds {
  /** The process or the clients that connect through the proxy. */
  readonly from: string;
  /** The address on which the proxy listens, and the address to which it forwards. Each is `host:port`. */
  readonly listen: string;
  readonly upstream: string;
}

export interface ProcessLauncher {
  /** Returns the environment variables that enable a process's failpoints, which may keep files in `folder`. */
  instrument(target: Target, roles: readonly Role[], folder: string, toolOptions?: string): Record<string, string>;
  /** Checks the sockets of a process that has become ready. See `machine/confinement.ts`. */
  verifyConfinement(server: ServingProcess, confinement: Confinement): Promise<boolean>;
  createProcess(spec: ProcessSpec): LabProcess;
  internalsOf(spec: ProcessSpec): ProcessInternals;
}
