// The IPC protocol between the user's process and the child that runs the cluster:
//   request  { id, operation, args }
//   reply    { id, value } | { id, failure } | { line }
import type { Account, Server, Settings, StartClusterOptions } from './types.ts';

/** The serializable part of `StartClusterOptions`, with defaults applied. */
export interface StartRequest {
  readonly topology: readonly string[];
  readonly target: string;
  readonly guest: string | null;
  readonly profile: string | null;
  readonly accessControl: boolean;
  readonly failpoints: boolean;
  readonly config: NonNullable<StartClusterOptions['config']>;
  readonly configOf: Readonly<Record<string, Settings>>;
  readonly links: boolean | null;
  readonly listen: string | null;
  /** The absolute path of the folder for logs, or null for a temporary folder. */
  readonly logFolder: string | null;
}

export interface StartedCluster {
  readonly servers: readonly Server[];
  readonly logFolder: string;
  /** Maps announced addresses to the addresses to connect to, where they differ. */
  readonly dials: Readonly<Record<string, string>>;
  readonly account: Account | null;
  /** How long to wait after injecting a fault until it has certainly taken effect. */
  readonly quietMs: number;
}

export interface ClusterOperations {
  start(request: StartRequest): Promise<StartedCluster>;
  online(): Promise<void>;
  master(brokerName: string | null): Promise<string>;
  syncStateSet(brokerName: string | null): Promise<string[]>;
  /** Injects a fault. Resolves with the names of the affected servers, in the form that `mend` accepts. */
  hit(server: string, fault: string, brokerName: string | null): Promise<string>;
  /**
   * Clears a server's faults, and starts it if it is not running.
   * @param server null for all servers
   */
  mend(server: string | null): Promise<void>;
  resume(server: string): Promise<void>;
  cut(first: string, second: string): Promise<void>;
  heal(): Promise<void>;
  stop(): Promise<void>;
}

export interface IpcRequest {
  readonly id: number;
  readonly operation: keyof ClusterOperations;
  readonly args: readonly unknown[];
}

export type IpcReply =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly failure: string }
  | { readonly line: string };
