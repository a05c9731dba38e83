import type { Connection, RemotingCommand, RequestInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { identifyMaster } from '../role/master-identity.ts';

const timeoutMs = 3000;
const identified = new WeakSet<Connection>();

/**
 * Sends a slave's request to its master. Each new connection is identified first, because another broker may have taken
 * the address. Rejects like `RemotingClient.invoke` and `identifyMaster`.
 */
export async function askMaster(broker: Broker, address: string, request: RequestInit): Promise<RemotingCommand> {
  const { remotingClient } = broker;
  const connection = await remotingClient.connect(address, timeoutMs);
  if (!identified.has(connection)) await identifyMaster(remotingClient, broker.config, { address });
  identified.add(connection);
  // The client would open another connection in place of a closed one.
  if (connection.closed) throw new Error(`the connection to ${address} has closed`);
  return await remotingClient.invoke(address, request, timeoutMs);
}
