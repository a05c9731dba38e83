import { decodeProperties, PropertyName } from '../../message/properties.ts';
import type { StoredMessage } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import type { SendAcknowledger } from '../send/acknowledgements.ts';
import { appendRefusal, overloadResponse, replicasNotEnough } from '../send/refusals.ts';
import { storeMessage } from '../send/storing.ts';
import { toCommittedMessage } from './half-message.ts';

const committed: ResponseInit = { code: ResponseCode.SUCCESS };
/** Send response codes that still mean the message was stored. */
const storedCodes: readonly number[] = [
  ResponseCode.SUCCESS,
  ResponseCode.FLUSH_DISK_TIMEOUT,
  ResponseCode.SLAVE_NOT_AVAILABLE,
  ResponseCode.FLUSH_SLAVE_TIMEOUT,
];

/**
 * Stores a half message under its real topic, and responds once the message is as durable as its sender requested.
 * Committing is idempotent, because a producer commits twice if a check request crosses with its commit.
 */
export function commitTransaction(
  broker: Broker,
  acknowledgements: SendAcknowledger,
  half: StoredMessage,
  request: RemotingCommand,
  connection: Connection,
): ResponseInit | undefined {
  const { role, stats, transactions } = broker;
  if (transactions.isCommitted(half)) return committed;
  const waits = decodeProperties(half.properties).get(PropertyName.WAIT) !== 'false';
  const roleRefusal = waits ? role.refusal() : null;
  if (roleRefusal === 'IN_SYNC_REPLICAS_NOT_ENOUGH') return replicasNotEnough;
  if (acknowledgements.full) return overloadResponse;
  const message = toCommittedMessage(half, broker.storeHost);
  if (message === null) return commitRefusal(appendRefusal(broker, 'MESSAGE_ILLEGAL'));
  if (half.physicalOffset < broker.store.deletionOffset(message.topic)) {
    // The message was sent to a topic that has been deleted since, and goes with it.
    transactions.end(half, 'ROLLBACK');
    return committed;
  }
  const placed = storeMessage(broker, message);
  if ('refusal' in placed) return commitRefusal(placed.refusal);
  transactions.end(half, 'COMMIT');
  const { topic, result } = placed;
  stats.put(topic, 1, result.size);
  const noSlave = roleRefusal === 'SLAVE_NOT_AVAILABLE';
  const waitsForReplicas = waits || role.majority !== null;
  acknowledgements.wait(
    {
      request,
      connection: withCommitResponses(connection),
      endOffset: result.endOffset,
      sinceMs: broker.clock.nowMs(),
      code: ResponseCode.SUCCESS,
      queueId: message.queueId,
      queueOffset: result.queueOffset,
      physicalOffset: result.physicalOffset,
      physicalOffsets: null,
      transactionId: null,
      recallHandle: null,
      sentBack: false,
    },
    !waitsForReplicas ? 'written' : noSlave ? 'flushed' : 'replicated',
  );
  return undefined;
}

/**
 * Wraps a connection so that a send response is converted to a commit response, which has no header fields and no
 * timeout codes.
 */
function withCommitResponses(connection: Connection): Pick<Connection, 'reply'> {
  return {
    reply(request, { code, remark }) {
      connection.reply(request, storedCodes.includes(code) ? committed : commitRefusal({ code, remark }));
    },
  };
}

/** Rewords a store refusal to match Apache RocketMQ's END_TRANSACTION remarks. */
export function commitRefusal({ code, remark }: ResponseInit): ResponseInit {
  if (code === ResponseCode.SERVICE_NOT_AVAILABLE) return { code, remark: 'Service not available now.' };
  return { code, remark: remark?.replace(/^the message/, 'The message') };
}
