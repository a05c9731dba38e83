// The lab and the simulator's JVM take turns: a `Step` on standard input, then a `StepResult` on standard output, each one line of JSON.
// Simulated time passes only during a step. `java/engine/Engine.java` is the other side.
import type { OutcomeKind } from '../judge/history/ledger.ts';
import type { TransactionDecision } from '../judge/invariants/transactions.ts';

export interface Step {
  readonly commands: readonly Command[];
  /** Since the simulation began. An urgent event ends the step earlier. */
  readonly untilMs: number;
}

export interface StepResult {
  readonly nowMs: number;
  /** The number of scheduling decisions so far. */
  readonly eventCount: number;
  readonly events: readonly SimulatorEvent[];
}

/** Selects the traffic from some servers to others. `ports` are listening ports, at either end. */
export interface Links {
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  readonly ports?: readonly number[];
}

export interface LinkRule extends Links {
  readonly isStalled?: true;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  /** Such a link also splits what it carries at random bytes. */
  readonly bytesPerSecond?: number;
}

export type ServerCommand =
  | { readonly do: 'start'; readonly main: string; readonly args: readonly string[] }
  | { readonly do: 'kill' | 'terminate' | 'track-disk' | 'sync-disk' }
  | { readonly do: 'pause'; readonly isPaused: boolean }
  | { readonly do: 'lose-power'; readonly isSilent: boolean }
  | { readonly do: 'clock'; readonly offsetMs: number }
  | { readonly do: 'fill-disk'; readonly isFull: boolean }
  | { readonly do: 'slow-disk'; readonly delayMs: number }
  | { readonly do: 'hold'; readonly failpoints: readonly string[] }
  | { readonly do: 'hold-randomly'; readonly salt: number; readonly oneIn: number }
  | { readonly do: 'note'; readonly text: string }
  | { readonly do: 'write-log'; readonly file: string };

export interface Request {
  readonly do: 'request';
  readonly address: string;
  readonly code: number;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
  readonly body?: string;
  readonly isUrgent: boolean;
}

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
  | { readonly do: 'links'; readonly rules: readonly LinkRule[] }
  | ({ readonly do: 'sever' } & Links)
  | (ServerCommand & { readonly server: string })
  | ((Request | Send) & { readonly id: number })
  | Consume
  | (Consume & {
      readonly isPop: true;
      readonly brokerName: string;
      readonly pauseMs: number;
      readonly invisibleMs: number;
    });

interface Events {
  serves: { server: string };
  exit: { server: string; status: number };
  /** `place` is a failpoint, or `Class.method`. */
  held: { server: string; place: string };
  /** The server is about to truncate its commit log. */
  truncates: { server: string };
  /** Has only its id if the server did not respond. Equal bodies have one number, and only the first is included, in Base64. */
  response: {
    id: number;
    code?: number;
    remark?: string;
    fields?: Record<string, string>;
    bodyNumber?: number;
    body?: string;
  };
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
