// What the process of the user asks the one that runs the cluster, over the IPC channel between them:
//   to it    { id, operation, args }
//   from it  { id, value } | { id, failure } | { line }
import type { Account, Server, Settings, StartClusterOptions } from './types.ts';

/** `StartClusterOptions` as far as they can be sent, with its defaults. */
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
  /** Absolute. */
  readonly logFolder: string | null;
}

export interface Started {
  readonly servers: readonly Server[];
  readonly logFolder: string;
  /** Maps announced addresses to the addresses to connect to, where they differ. */
  readonly dials: Readonly<Record<string, string>>;
  readonly account: Account | null;
  /** After that time a fault has shown. */
  readonly quietMs: number;
}

export interface Operations {
  start(request: StartRequest): Promise<Started>;
  online(): Promise<void>;
  master(brokerName: string | null): Promise<string>;
  syncStateSet(brokerName: string | null): Promise<string[]>;
  /** Resolves with the names of those that were hit, as `mend` takes them. */
  hit(server: string, fault: string, brokerName: string | null): Promise<string>;
  /** @param server null: all */
  mend(server: string | null): Promise<void>;
  resume(server: string): Promise<void>;
  cut(one: string, other: string): Promise<void>;
  heal(): Promise<void>;
  stop(): Promise<void>;
}

export interface Request {
  readonly id: number;
  readonly operation: keyof Operations;
  readonly args: readonly unknown[];
}

export type Reply =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly failure: string }
  | { readonly line: string };
