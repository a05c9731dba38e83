import { parseOffsetMsgId } from '../../message/ids.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { resumeCheckHalfMessage } from '../../remoting/commands/produce/resume-check-half-message.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { roleWriteRefusal } from '../send/refusals.ts';
import { copyHalfRecord } from './half-message.ts';

/**
 * Handles RESUME_CHECK_HALF_MESSAGE (323): returns a given-up half message to its queue, with its check count reset.
 */
export function resumeHalfMessageCheck(broker: Broker, { extFields }: RemotingCommand): ResponseInit {
  const { msgId } = decodeHeader(resumeCheckHalfMessage.request, extFields);
  const half = recordOf(broker, msgId ?? '');
  if (half === null) return failed(`Exception was thrown when putting message back to ${HALF_TOPIC}.`);
  // There is nothing to resume if the producer has committed the message in the meantime.
  if (broker.transactions.isCommitted(half)) return { code: ResponseCode.SUCCESS };
  const placed =
    roleWriteRefusal(broker) === null && broker.transactions.place(copyHalfRecord(half, 0, broker.release));
  return typeof placed === 'object'
    ? { code: ResponseCode.SUCCESS }
    : failed(`Put message back to ${HALF_TOPIC} failed.`);
}

/**
 * Returns the half message that an offset message id points to, or null. The id should be that of the given-up record,
 * but any record of a half message is accepted.
 */
function recordOf({ store }: Broker, msgId: string): StoredMessage | null {
  const id = parseOffsetMsgId(msgId);
  const record = id === null ? null : store.lookMessage(id.physicalOffset);
  if (record === null) return null;
  const message = decodeRecord(record);
  const properties = decodeProperties(message.properties);
  return properties.has(PropertyName.REAL_TOPIC) && properties.has(PropertyName.PGROUP) ? message : null;
}

function failed(remark: string): ResponseInit {
  return { code: ResponseCode.SYSTEM_ERROR, remark };
}
