import { decodeBatch } from '../../message/batch.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import {
  decodeProperties,
  encodeProperties,
  PropertyName,
  findProperty,
  propertyPattern,
} from '../../message/properties.ts';
import type { MessageToStore } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { markAsInnerBatch, isInnerBatch } from '../../store/batch-queues/inner-batch.ts';
import type { AppendRefusal, AppendResult } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import { toHalfMessage } from '../transactions/half-message.ts';
import { ensureInternalTopic } from '../topics/internal-topic.ts';
import { RETRY_PREFIX } from '../topics/topic-name.ts';
import { topicFitsInRecord } from './delayed.ts';
import { appendRefusal } from './refusals.ts';
import { deadLetterTopic, retryVerdict } from './retry.ts';
import type { SentProperties } from './sent-properties.ts';
import { storeMessage } from './storing.ts';

const waitProperty = propertyPattern(PropertyName.WAIT);

export interface SendInProgress {
  readonly request: RemotingCommand;
  readonly connection: Connection;
  readonly header: SendMessageHeader;
}

export type AppendOutcome =
  | {
      readonly topic: string;
      readonly results: readonly AppendResult[];
      readonly recallHandle: string | null;
      /** The UNIQ_KEY of an inner batch. */
      readonly batchUniqId?: string | null;
    }
  | { readonly refusal: ResponseInit };

/** Appends one message to its topic, or to the half, delay, timer or dead-letter topic as required. */
export function appendSingleMessage(
  broker: Broker,
  send: SendInProgress,
  message: MessageToStore,
  sent: SentProperties,
): AppendOutcome {
  let stored = message;
  let { delayLevel } = sent;
  // Refuse a message that falsely claims to be an inner batch, since consumers would try to unpack it.
  if (sent.innerBatch && broker.release === 'new' && !isInnerBatch(message.sysFlag))
    return refused(broker, 'MESSAGE_ILLEGAL');
  if (isHalf(send, sent)) return placeHalf(broker, message, sent);
  if (message.topic.startsWith(RETRY_PREFIX)) {
    const verdict = retryVerdict(broker, send.header, send.request.version);
    if (typeof verdict === 'object') return verdict;
    if (verdict === 'dead') {
      stored = deadLetter(broker, message);
      // Release 4.9 keeps the requested delay even for a dead letter.
      if (broker.release === 'new') delayLevel = 0;
    }
  }
  const placed = storeMessage(broker, stored, { delayLevel, timer: sent.timer });
  if ('refusal' in placed) return placed;
  return { topic: placed.topic, results: [placed.result], recallHandle: placed.recallHandle };
}

/** Appends a batch atomically. */
export function appendSentBatch(
  broker: Broker,
  messages: readonly MessageToStore[],
  sent: SentProperties,
): AppendOutcome {
  const topic = messages[0]?.topic ?? '';
  const isPacked = sent.innerBatch && broker.release === 'new';
  if (messages.length === 0 || sent.delayLevel > 0 || sent.half || isPacked) {
    return refused(broker, 'MESSAGE_ILLEGAL');
  }
  const results = broker.store.appendBatch(messages);
  return typeof results === 'string' ? refused(broker, results) : { topic, results, recallHandle: null };
}

/**
 * Appends a batch as one record, which clients unpack. Used for batches with a UNIQ_KEY on topics with batch queues.
 */
export function appendInnerBatch(broker: Broker, message: MessageToStore, sent: SentProperties): AppendOutcome {
  const count = decodeBatch(message.body as Buffer).length;
  if (count === 0 || sent.delayLevel > 0 || sent.half) return refused(broker, 'MESSAGE_ILLEGAL');
  const result = broker.store.append(markAsInnerBatch(message, count));
  if (typeof result === 'string') return refused(broker, result);
  return { topic: message.topic, results: [result], recallHandle: null, batchUniqId: sent.uniqKey };
}

/**
 * Whether a send is a transactional half message. A retried message is not, although clients before 4.6.1 keep its
 * transaction properties.
 */
function isHalf({ header }: SendInProgress, { half, delayLevel }: SentProperties): boolean {
  return half && !header.topic.startsWith(RETRY_PREFIX) && !(header.reconsumeTimes > 0 && delayLevel > 0);
}

/** Stores a half message, which is invisible until its producer commits it. */
function placeHalf(broker: Broker, message: MessageToStore, sent: SentProperties): AppendOutcome {
  const { config, release, transactions } = broker;
  if (config.rejectTransactionMessage) {
    const remark = `the broker[${config.brokerIP1}] sending transaction message is forbidden`;
    return { refusal: { code: ResponseCode.NO_PERMISSION, remark } };
  }
  if (!topicFitsInRecord(message, release)) return refused(broker, 'MESSAGE_ILLEGAL');
  const result = transactions.place(toHalfMessage(message, findProperty(sent.text, waitProperty), release));
  return typeof result === 'string'
    ? refused(broker, result)
    : { topic: HALF_TOPIC, results: [result], recallHandle: null };
}

function deadLetter(broker: Broker, message: MessageToStore): MessageToStore {
  const topic = deadLetterTopic(message.topic);
  ensureInternalTopic(broker, topic);
  if (broker.release === 'old') return { ...message, topic, queueId: 0 };
  const properties = decodeProperties(message.properties).set('DELAY', '-1');
  return { ...message, topic, queueId: 0, properties: encodeProperties(properties, broker.release) };
}

function refused(broker: Broker, refusal: AppendRefusal): AppendOutcome {
  return { refusal: appendRefusal(broker, refusal) };
}
