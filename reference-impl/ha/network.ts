import { connect, createServer, type Server, type Socket } from 'node:net';

export type HaSocket = Pick<
  Socket,
  | 'remoteAddress'
  | 'remotePort'
  | 'writableLength'
  | 'setNoDelay'
  | 'setTimeout'
  | 'cork'
  | 'uncork'
  | 'write'
  | 'destroy'
  | 'on'
  | 'once'
  | 'off'
>;

export type HaServer = Pick<Server, 'address' | 'close' | 'listen' | 'maxConnections' | 'on' | 'once'>;

/** The network that replication uses, injectable so that tests can control the connections. */
export interface HaNetwork {
  connect(endpoint: { readonly host: string; readonly port: number }): HaSocket;
  createServer(accept: (socket: HaSocket) => void): HaServer;
}

export const systemNetwork: HaNetwork = { connect, createServer };
