// The fields of a message that its producer knows, in a form that can be compared with what a consumer receives.
import { createHash } from 'node:crypto';
import { decodeProperties, PropertyName } from '../../../../reference-impl/message/properties.ts';
import { type StoredMessage, SysFlag } from '../../../../reference-impl/message/types.ts';

export const userPropertyName = 'customer';

export interface MessageFields {
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly keys: string | undefined;
  readonly tags: string | undefined;
  readonly customer: string | undefined;
  readonly flag: number;
  readonly bornTimestamp: number;
  readonly bodyHash: string;
  readonly isCompressed: boolean;
  readonly reconsumeTimes: number;
  /**
   * Absent for a message sent in a batch. Release 5 gives all messages of a batch the batch's id, so their producer
   * does not know it.
   */
  readonly msgId?: string;
  /** Taken from the response to the send. Absent for a one-way send, which has no response. */
  readonly physicalOffset?: number;
}

export function hashOfBody(body: Uint8Array): string {
  return createHash('sha256').update(body).digest('hex').slice(0, 12);
}

export function comparableMessageFields(message: StoredMessage): Required<MessageFields> {
  const properties = decodeProperties(message.properties);
  return {
    // Apache's consumers restore the topic of a retried message from this property.
    topic: properties.get('RETRY_TOPIC') ?? message.topic,
    queueId: message.queueId,
    queueOffset: message.queueOffset,
    keys: properties.get(PropertyName.KEYS),
    tags: properties.get(PropertyName.TAGS),
    customer: properties.get(userPropertyName),
    flag: message.flag,
    bornTimestamp: message.bornTimestamp,
    bodyHash: hashOfBody(message.body),
    isCompressed: (message.sysFlag & SysFlag.COMPRESSED) !== 0,
    reconsumeTimes: message.reconsumeTimes,
    msgId: properties.get(PropertyName.UNIQ_KEY) ?? '',
    physicalOffset: message.physicalOffset,
  };
}
