import type { Connection } from '../../remoting/types.ts';

/** A client's connection as a member of one group. */
export interface ClientChannel {
  readonly connection: Connection;
  readonly clientId: string;
  /** The language and version ordinals from the client's frames. */
  readonly language: number;
  readonly version: number;
  /** Last heartbeat, ms since the epoch. */
  lastUpdateMs: number;
}

export type ClientIdentity = Omit<ClientChannel, 'lastUpdateMs'>;

/** Interval of the scan for clients that have been silent for `channelExpiredTimeout`. */
export const channelScanIntervalMs = 10_000;

/** Adds or renews a client. Returns true if its connection is new to the group. */
export function renewChannel(
  channels: Map<Connection, ClientChannel>,
  identity: ClientIdentity,
  nowMs: number,
): boolean {
  const known = channels.get(identity.connection);
  if (known?.clientId === identity.clientId) known.lastUpdateMs = nowMs;
  else channels.set(identity.connection, { ...identity, lastUpdateMs: nowMs });
  return known === undefined;
}
