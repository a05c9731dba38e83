/** An action or observation of the lab. Each is one line of `timeline.ndjson`, preceded by `atMs`. */
export type TimelineEvent =
  FaultEvent | ProcessEvent | LinkEvent | RouteEvent | ControllerRecordEvent | MasterClaimEvent | OperatorRequestEvent;

/** The lab is about to inject a fault into a server, or has cleared it. `fault` is a name from the table of faults. */
export interface FaultEvent {
  readonly kind: 'fault';
  readonly server: string;
  readonly fault: string;
  readonly what: 'begins' | 'mended';
}

const ofProcesses: ReadonlySet<string> = new Set(['killed', 'terminated', 'paused', 'power-loss']);

/**
 * Whether the fault stops or pauses the process. Any step may start or resume it, so process events show when the fault
 * is over.
 */
export function isProcessFault({ fault }: Pick<FaultEvent, 'fault'>): boolean {
  return ofProcesses.has(fault);
}

/**
 * A process started, became ready, received a signal or exited. `what` is `started`, `serves`, a signal name, or an
 * exit such as `ended, exit code 0`.
 */
export interface ProcessEvent {
  readonly kind: 'process';
  readonly process: string;
  readonly what: string;
  readonly isExit?: true;
  /**
   * Set on `started` events: the Apache release that the server runs or is derived from, or else the name of its
   * target.
   */
  readonly release?: string;
}

/**
 * A network link got a fault or was healed. `what` is `refused`, `blackholed`, `frozen`, `slowed`, `sliced` or
 * `healed`. `link` names the connecting server and its destination.
 */
export interface LinkEvent {
  readonly kind: 'link';
  readonly link: readonly [from: string, to: string];
  readonly what: string;
}

/** A NameServer's route for a group changed. Brokers are given by name. */
export interface RouteEvent {
  readonly kind: 'route';
  readonly namesrv: string;
  readonly group: string;
  readonly master: string | null;
  readonly slaves: readonly string[];
}

/** The leading controller's metadata for a group changed. Brokers are given by name. */
export interface ControllerRecordEvent {
  readonly kind: 'record';
  readonly controller: string;
  readonly group: string;
  readonly master: string | null;
  readonly masterEpoch: number;
  readonly syncStateSetEpoch: number;
  readonly inSync: readonly string[];
  /** The broker id that the controller assigned to each replica. */
  readonly ids?: Readonly<Record<string, number>>;
}

/** A broker reports itself as the master of its group for this epoch. */
export interface MasterClaimEvent {
  readonly kind: 'claim';
  readonly broker: string;
  readonly group: string;
  readonly masterEpoch: number;
}

/** The lab sent an operator request that changes roles, such as `electMaster`. */
export interface OperatorRequestEvent {
  readonly kind: 'request';
  readonly operator: string;
  readonly group: string;
}

export type TimedEvent<E extends TimelineEvent = TimelineEvent> = E & { readonly atMs: number };

export function isProcessEndingFault(fault: string): boolean {
  return /^(terminated$|power-loss$|killed)/.test(fault);
}
