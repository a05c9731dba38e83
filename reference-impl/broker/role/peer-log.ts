import { isDeepStrictEqual } from 'node:util';
import type { LogHistory } from '../../ha/epoch-list.ts';
import type { LogSource } from '../../ha/types.ts';
import { fieldsList, numberField, requiredFields } from '../../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { viewMessageById } from '../../remoting/commands/admin/view-message-by-id.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RemotingClient, RemotingCommand } from '../../remoting/types.ts';

const timeoutMs = 3000;

/** Reads another replica's log with requests that Apache's brokers answer too, in any role. Rejects if it does not respond. */
export async function openPeerLog(client: Pick<RemotingClient, 'invoke'>, address: string): Promise<LogSource> {
  const bodyOf = ({ code, remark, body }: RemotingCommand) => {
    if (code !== ResponseCode.SUCCESS || body === null) throw new Error(`${address} responded with ${code}: ${remark}`);
    return body;
  };
  const readHistory = async () =>
    decodeHistory(bodyOf(await client.invoke(address, { code: RequestCode.GET_BROKER_EPOCH_CACHE }, timeoutMs)));
  const history = await readHistory();
  return {
    ...history,
    async recordAt(offset) {
      const extFields = encodeHeader(viewMessageById.request, { offset });
      const response = await client.invoke(address, { code: viewMessageById.code, extFields }, timeoutMs);
      // The protocol has no response code for a missing record.
      return response.remark?.startsWith('can not find message') ? null : Buffer.from(bodyOf(response));
    },
    async isUnchangedUpTo(offset) {
      const { epochs, maxOffset } = await readHistory();
      return maxOffset >= offset && isDeepStrictEqual(epochs, history.epochs);
    },
  };
}

function decodeHistory(body: Uint8Array): LogHistory {
  const fields = requiredFields(body, 'EpochEntryCache');
  const epochs = fieldsList(fields.epochList, 'epochList').map((entry) => ({
    epoch: numberField(entry, 'epoch', 0),
    startOffset: numberField(entry, 'startOffset', 0),
  }));
  return { epochs, maxOffset: numberField(fields, 'maxOffset', 0) };
}
