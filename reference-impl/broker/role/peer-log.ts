import { isDeepStrictEqual } from 'node:util';
import type { LogHistory } from '../../ha/epoch-list.ts';
import type { ReplicaLogSource } from '../../ha/types.ts';
import {
  type BodyFields,
  readObjectList,
  numberField,
  parseRequiredBody,
  textField,
} from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { viewMessageById } from '../../remoting/commands/admin/view-message-by-id.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { requireResponseBody, peerTimeoutMs } from './peer-response.ts';

/**
 * A replica that the controllers have registered at `address`. Another broker may have taken over that address since.
 */
export interface PeerReplica {
  readonly address: string;
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
  /**
   * Whether the replica is known to be at its address: it sends heartbeats, and no other replica is registered at the
   * same address.
   */
  readonly holdsAddress: boolean;
}

/**
 * Opens another replica's log for reading, using requests that Apache's brokers also answer, whatever their role.
 * Rejects if the replica does not respond, or if the response may be from a different broker.
 */
export async function openPeerLog(
  client: Pick<RemotingClient, 'invoke'>,
  peer: PeerReplica,
): Promise<ReplicaLogSource> {
  const { address } = peer;
  const readHistory = async () => {
    const response = await client.invoke(address, { code: RequestCode.GET_BROKER_EPOCH_CACHE }, peerTimeoutMs);
    const fields = parseRequiredBody(requireResponseBody(response, address), 'EpochEntryCache');
    requireIdentity(fields, peer);
    return decodeHistory(fields);
  };
  const history = await readHistory();
  return {
    ...history,
    async recordAt(offset) {
      const extFields = encodeHeader(viewMessageById.request, { offset });
      const response = await client.invoke(address, { code: viewMessageById.code, extFields }, peerTimeoutMs);
      // Recognize a missing record by the remark, because the protocol has no response code for it.
      return response.remark?.startsWith('can not find message')
        ? null
        : Buffer.from(requireResponseBody(response, address));
    },
    async isUnchangedUpTo(offset) {
      const { epochs, maxOffset } = await readHistory();
      return maxOffset >= offset && isDeepStrictEqual(epochs, history.epochs);
    },
  };
}

function requireIdentity(
  fields: BodyFields,
  { address, clusterName, brokerName, brokerId, holdsAddress }: PeerReplica,
): void {
  const cluster = textField(fields, 'clusterName');
  const name = textField(fields, 'brokerName');
  if (cluster !== clusterName || name !== brokerName)
    throw new Error(`the broker at ${address} belongs to ${cluster}/${name}, not to ${clusterName}/${brokerName}`);
  const stated = numberField(fields, 'brokerId', -1);
  if (stated === brokerId) return;
  if (stated > 0) throw new Error(`the broker at ${address} has the brokerId ${stated}, not ${brokerId}`);
  // The response does not identify the replica: a master reports id 0, and a broker without a role reports 0 or -1.
  // Trust it only if the replica is known to be at this address.
  if (!holdsAddress)
    throw new Error(
      `the broker at ${address} may not be replica ${brokerId}, which sends no heartbeats or shares its address with another`,
    );
}

function decodeHistory(fields: BodyFields): LogHistory {
  const epochs = readObjectList(fields.epochList, 'epochList').map((entry) => ({
    epoch: numberField(entry, 'epoch', 0),
    startOffset: numberField(entry, 'startOffset', 0),
  }));
  return { epochs, maxOffset: numberField(fields, 'maxOffset', 0) };
}
