import type { Connection, RemotingCommand, RequestInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { verifyMasterIdentity } from '../role/master-identity.ts';

const timeoutMs = 3000;
const identified = new WeakSet<Connection>();

/**
 * Sends a slave's request to its master. On each new connection it first verifies the master's identity, because
 * another broker may have taken over the address. Rejects like `RemotingClient.invoke` and `verifyMasterIdentity`.
 */
export async function askMaster(broker: Broker, address: string, request: RequestInit): Promise<RemotingCommand> {
  const { remotingClient } = broker;
  const connection = await remotingClient.connect(address, timeoutMs);
  if (!identified.has(connection)) await verifyMasterIdentity(remotingClient, broker.config, { address });
  identified.add(connection);
  // Fail if the verified connection has closed. Otherwise the client would open a new connection, which has not been
  // verified.
  if (connection.closed) throw new Error(`the connection to ${address} has closed`);
  return await remotingClient.invoke(address, request, timeoutMs);
}
