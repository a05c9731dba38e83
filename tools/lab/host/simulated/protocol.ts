// The lab and the simulator's JVM take turns: a `Step` on standard input, then a `StepResult` on standard output, each
// one line of JSON. Simulated time passes only during a step. `java/engine/Engine.java` is the other side.
import type { OutcomeKind, TransactionDecision } from '../../judge/history/ledger.ts';

export interface Step {
  readonly commands: readonly Command[];
  /** Since the simulation began. An urgent event ends the step earlier. */
  readonly untilMs: number;
  /** Asks for `executed`. */
  readonly isLast?: boolean;
}

export interface StepResult {
  readonly nowMs: number;
  /** The number of scheduling decisions so far. */
  readonly eventCount: number;
  readonly events: readonly SimulatorEvent[];
  /** The methods that the simulation has executed, as in `RunTrace`. */
  readonly executed?: string;
}

/**
 * Selects the traffic from one machine to another. `port` is the listening port, at either end. An absent field matches
 * all.
 */
export interface Links {
  readonly from?: string;
  readonly to?: string;
  readonly port?: number;
}

/** Only `refuses` and `holdsOpen` affect the opening of a connection. */
export interface LinkEffect {
  readonly refuses?: true;
  readonly dropsData?: true;
  readonly holdsOpen?: true;
  readonly holdsData?: true;
  readonly holdsClose?: true;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  /** The link carries pieces of random sizes, at `bytesPerSecond`. */
  readonly pieceBytesMax?: number;
  readonly bytesPerSecond?: number;
}

export type LinkRule = Links & LinkEffect;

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

/** For the lab's own sockets. Data is in Base64. */
type SocketCommand =
  | { readonly do: 'dial'; readonly from: string; readonly port: number }
  | { readonly do: 'write'; readonly data: string }
  | { readonly do: 'throttle'; readonly isFull: boolean }
  | { readonly do: 'finish' | 'close' };

export interface Send {
  readonly do: 'send';
  readonly topic: string;
  readonly brokerName: string;
  readonly queueId: number;
  readonly timeoutMs: number;
  /** Several make a batch. Bodies are Latin-1. */
  readonly messages: readonly {
    readonly body: string;
    readonly properties: Readonly<Record<string, string | undefined>>;
  }[];
  /** The client never compresses a batch. */
  readonly isCompressed: boolean;
  readonly decision?: TransactionDecision;
  /** The producer keeps its decision until the broker asks. */
  readonly awaitsCheck?: boolean;
}

interface Consume {
  readonly do: 'consume';
  readonly group: string;
  readonly topics: readonly string[];
  /** It fails one first delivery in this many, or none for 0. */
  readonly failsEvery: number;
}

export type Command =
  | { readonly do: 'begin'; readonly seed: number; readonly epochMs: number }
  | { readonly do: 'end' }
  | { readonly do: 'connect'; readonly namesrv: string }
  | { readonly do: 'rule'; readonly name: string; readonly rule: LinkRule | null }
  | { readonly do: 'limit-buffers'; readonly between: readonly string[]; readonly bytes: number }
  | { readonly do: 'listen'; readonly port: number; readonly isOpen: boolean }
  | (SocketCommand & { readonly socket: number })
  | ({ readonly do: 'cut' } & Links)
  | (ServerCommand & { readonly server: string })
  | (Send & { readonly id: number })
  | Consume
  | (Consume & {
      readonly isPop: true;
      readonly brokerName: string;
      readonly pauseMs: number;
      readonly invisibleMs: number;
    });

interface Events {
  exit: { server: string; status: number };
  /** `place` is a failpoint, or `Class.method`. */
  held: { server: string; place: string };
  /** The server is about to truncate its commit log. */
  truncates: { server: string };
  /** An accepted socket has a negative number. */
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
