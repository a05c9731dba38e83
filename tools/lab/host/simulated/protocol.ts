// The lab and the simulator's JVM take turns: the lab writes a `SimulatorStep` to the JVM's standard input, and reads a
// `SimulatorStepResult` from its standard output. Each is one line of JSON. Simulated time passes only during a step.
// `java/engine/Engine.java` is the other side.
import type { OutcomeKind, TransactionDecision } from '../../judge/history/ledger.ts';

export interface SimulatorStep {
  readonly commands: readonly SimulatorCommand[];
  /**
   * The simulated time at which the step ends, counted from the start of the simulation. An urgent event ends the step
   * earlier.
   */
  readonly untilMs: number;
  /** True for the last step, whose result must include `executed`. */
  readonly isLast?: boolean;
}

export interface SimulatorStepResult {
  readonly nowMs: number;
  /** The number of scheduling decisions so far. */
  readonly eventCount: number;
  readonly events: readonly SimulatorEvent[];
  /** The methods that the simulation has executed, in the format of `SimulationRunTrace.executed`. */
  readonly executed?: string;
}

/**
 * Selects the traffic from one machine to another. `port` is the listening port, at either end. An absent field matches
 * all.
 */
export interface LinkSelector {
  readonly from?: string;
  readonly to?: string;
  readonly port?: number;
}

/** The effects of a fault on a simulated link. Only `refuses` and `holdsOpen` affect the opening of a connection. */
export interface LinkEffect {
  readonly refuses?: true;
  readonly dropsData?: true;
  readonly holdsOpen?: true;
  readonly holdsData?: true;
  readonly holdsClose?: true;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  /**
   * If set, the link splits data into pieces of random sizes up to this many bytes, and carries them at
   * `bytesPerSecond`.
   */
  readonly pieceBytesMax?: number;
  readonly bytesPerSecond?: number;
}

export type LinkRule = LinkSelector & LinkEffect;

export type ServerCommand =
  | { readonly do: 'start'; readonly main: string; readonly args: readonly string[]; readonly afterMs?: number }
  | { readonly do: 'kill' | 'terminate' | 'track-disk' }
  | { readonly do: 'sync-disk'; readonly sparesLogs: boolean }
  | { readonly do: 'pause'; readonly isPaused: boolean }
  | { readonly do: 'lose-power'; readonly survivesOneIn: number }
  | {
      readonly do: 'malfunction';
      readonly effects: readonly { readonly effect: string; readonly value: number }[];
    }
  | {
      readonly do: 'failpoint';
      readonly name: string;
      readonly holds: boolean;
      readonly delayMs: number;
      readonly throws: string | null;
    }
  | { readonly do: 'hold-randomly'; readonly salt: number; readonly oneIn: number }
  | { readonly do: 'note'; readonly text: string }
  | { readonly do: 'log-to'; readonly file: string };

/** A command for one of the lab's own simulated sockets. Data is encoded in Base64. */
type SocketCommand =
  | { readonly do: 'dial'; readonly from: string; readonly port: number }
  | { readonly do: 'write'; readonly data: string }
  | { readonly do: 'throttle'; readonly isFull: boolean }
  | { readonly do: 'finish' | 'close' };

export interface SendCommand {
  readonly do: 'send';
  readonly topic: string;
  readonly brokerName: string;
  readonly queueId: number;
  readonly timeoutMs: number;
  /** The messages to send. More than one are sent as a batch. Bodies are Latin-1 strings. */
  readonly messages: readonly {
    readonly body: string;
    readonly properties: Readonly<Record<string, string | undefined>>;
  }[];
  /** Whether the client compresses the body. It never compresses a batch. */
  readonly isCompressed: boolean;
  readonly decision?: TransactionDecision;
  /** If true, the producer withholds its commit or rollback until the broker checks the transaction. */
  readonly awaitsCheck?: boolean;
}

interface Consume {
  readonly do: 'consume';
  readonly group: string;
  readonly topics: readonly string[];
  /** The consumer fails one in this many first deliveries. With 0, it fails none. */
  readonly failsEvery: number;
}

export type SimulatorCommand =
  | { readonly do: 'begin'; readonly seed: number; readonly epochMs: number }
  | { readonly do: 'end' }
  | { readonly do: 'connect'; readonly namesrv: string }
  | { readonly do: 'rule'; readonly name: string; readonly rule: LinkRule | null }
  | { readonly do: 'limit-buffers'; readonly between: readonly string[]; readonly bytes: number }
  | { readonly do: 'listen'; readonly port: number; readonly isOpen: boolean }
  | (SocketCommand & { readonly socket: number })
  | ({ readonly do: 'cut' } & LinkSelector)
  | (ServerCommand & { readonly server: string })
  | (SendCommand & { readonly id: number })
  | Consume
  | (Consume & {
      readonly isPop: true;
      readonly brokerName: string;
      readonly pauseMs: number;
      readonly invisibleMs: number;
    });

interface Events {
  exit: { server: string; status: number };
  /** A thread of the server is being held. `place` is the name of a failpoint, or `Class.method`. */
  held: { server: string; place: string };
  /** The server is about to truncate its commit log. */
  truncates: { server: string };
  /** A connection of the lab was established. The socket's number is negative if the lab accepted the connection. */
  connected: { socket: number; localPort: number; remotePort: number };
  received: { socket: number; data: string };
  closed: { socket: number };
  sent: { id: number; outcome: OutcomeKind; remark?: string; queueOffset?: number; offsetMsgId?: string };
  delivered: {
    group: string;
    isFailed: boolean;
    isRetry: boolean;
    topic: string;
    queueId: number;
    queueOffset: number;
    physicalOffset: number;
    properties: string;
    body: string;
  };
}

export type SimulatorEvent<Kind extends keyof Events = keyof Events> = {
  [One in Kind]: Readonly<Events[One] & { kind: One; atMs: number }>;
}[Kind];
