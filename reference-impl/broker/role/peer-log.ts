import { isDeepStrictEqual } from 'node:util';
import type { LogHistory } from '../../ha/epoch-list.ts';
import type { LogSource } from '../../ha/types.ts';
import { type Fields, fieldsList, numberField, requiredFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { viewMessageById } from '../../remoting/commands/admin/view-message-by-id.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { bodyOf, peerTimeoutMs } from './peer-response.ts';

/** The replica that the controllers have registered at `address`. Another broker may have taken that address since. */
export interface Peer {
  readonly address: string;
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
  /** Whether it sends heartbeats, and no other replica is registered at its address. */
  readonly holdsAddress: boolean;
}

/**
 * Reads another replica's log with requests that Apache's brokers answer too, in any role. Rejects if it does not
 * respond, or if the response may be from another broker.
 */
export async function openPeerLog(client: Pick<RemotingClient, 'invoke'>, peer: Peer): Promise<LogSource> {
  const { address } = peer;
  const readHistory = async () => {
    const response = await client.invoke(address, { code: RequestCode.GET_BROKER_EPOCH_CACHE }, peerTimeoutMs);
    const fields = requiredFields(bodyOf(response, address), 'EpochEntryCache');
    requireIdentity(fields, peer);
    return decodeHistory(fields);
  };
  const history = await readHistory();
  return {
    ...history,
    async recordAt(offset) {
      const extFields = encodeHeader(viewMessageById.request, { offset });
      const response = await client.invoke(address, { code: viewMessageById.code, extFields }, peerTimeoutMs);
      // The protocol has no response code for a missing record.
      return response.remark?.startsWith('can not find message') ? null : Buffer.from(bodyOf(response, address));
    },
    async isUnchangedUpTo(offset) {
      const { epochs, maxOffset } = await readHistory();
      return maxOffset >= offset && isDeepStrictEqual(epochs, history.epochs);
    },
  };
}

function requireIdentity(fields: Fields, { address, clusterName, brokerName, brokerId, holdsAddress }: Peer): void {
  const cluster = textField(fields, 'clusterName');
  const name = textField(fields, 'brokerName');
  if (cluster !== clusterName || name !== brokerName)
    throw new Error(`the broker at ${address} belongs to ${cluster}/${name}, not to ${clusterName}/${brokerName}`);
  const stated = numberField(fields, 'brokerId', -1);
  if (stated === brokerId) return;
  if (stated > 0) throw new Error(`the broker at ${address} has the brokerId ${stated}, not ${brokerId}`);
  // A master states 0, and a broker without a role 0 or -1.
  if (!holdsAddress)
    throw new Error(
      `the broker at ${address} may not be replica ${brokerId}, which sends no heartbeats or shares its address with another`,
    );
}

function decodeHistory(fields: Fields): LogHistory {
  const epochs = fieldsList(fields.epochList, 'epochList').map((entry) => ({
    epoch: numberField(entry, 'epoch', 0),
    startOffset: numberField(entry, 'startOffset', 0),
  }));
  return { epochs, maxOffset: numberField(fields, 'maxOffset', 0) };
}
