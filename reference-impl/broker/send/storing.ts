import { PropertyName, decodeProperties } from '../../message/properties.ts';
import { hasConsumeQueueEntry, type MessageToStore } from '../../message/types.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { AppendRefusal, AppendResult } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import { computeDueTime } from '../timer/due-time.ts';
import { formatRecallHandle } from '../timer/recall-handle.ts';
import { hasRoomForDeliveryProperties, toTimerMessage } from '../timer/timer-message.ts';
import { RETRY_PREFIX } from '../topics/topic-name.ts';
import { toDelayedMessage, topicFitsInRecord } from './delayed.ts';
import { appendRefusal, timerCongestedResponse, illegalTimerResponse, timerNotEnabledResponse } from './refusals.ts';
import { SentProperties } from './sent-properties.ts';

export type RequestedDelay = Pick<SentProperties, 'delayLevel' | 'timer'>;

export interface AppendedMessage {
  /** The topic under which the message was stored. For a delayed message, this is an internal topic. */
  readonly topic: string;
  readonly result: AppendResult;
  /** For a timer message, the handle with which its producer can recall it. */
  readonly recallHandle: string | null;
}

export type StoreOutcome = AppendedMessage | { readonly refusal: ResponseInit };

/**
 * Appends a message to its topic, or to the schedule or timer topic if it is delayed
 * (`HookUtils.handleScheduleMessage`). Used for all messages that clients can delay.
 * @param delay the already scanned delay; by default it is read from the properties
 */
export function storeMessage(
  broker: Broker,
  message: MessageToStore,
  delay: RequestedDelay = delayOf(message),
): StoreOutcome {
  const { release, schedule } = broker;
  if (delay.delayLevel > 0) {
    if (!topicFitsInRecord(message, release)) return refused(broker, 'MESSAGE_ILLEGAL');
    return append(broker, toDelayedMessage(message, delay.delayLevel, schedule.levelMax, release), null);
  }
  if (delay.timer && release === 'new' && hasConsumeQueueEntry(message.sysFlag)) return storeTimed(broker, message);
  return append(broker, message, null);
}

/**
 * Stores a message that has a `TIMER_*` property in the timer topic, or directly in its real topic if it is already
 * due.
 */
function storeTimed(broker: Broker, message: MessageToStore): StoreOutcome {
  const { config, release, timer, clock } = broker;
  const properties = decodeProperties(message.properties);
  const { timerMaxDelaySec } = config;
  const outMs = computeDueTime(message, properties, clock.nowMs(), {
    timerMaxDelaySec,
    timerPrecisionMs: timer.precisionMs,
  });
  if (outMs === 'NOT_TIMED') return append(broker, message, null);
  if (!config.timerWheelEnable) return { refusal: timerNotEnabledResponse };
  if (outMs === 'DUE') return append(broker, message, null);
  if (outMs === 'ILLEGAL') return { refusal: illegalTimerResponse(timerMaxDelaySec) };
  if (timer.isCongested(outMs)) return { refusal: timerCongestedResponse(config.timerCongestNumEachSlot) };
  const stored = toTimerMessage(message, properties, outMs, release);
  if (!topicFitsInRecord(message, release) || !hasRoomForDeliveryProperties(stored))
    return refused(broker, 'MESSAGE_ILLEGAL');
  const uniqKey = properties.get(PropertyName.UNIQ_KEY) ?? '';
  const mayBeRecalled = !message.topic.startsWith(RETRY_PREFIX);
  return append(
    broker,
    stored,
    mayBeRecalled ? formatRecallHandle(message.topic, config.brokerName, outMs + 1, uniqKey) : null,
  );
}

function append(broker: Broker, message: MessageToStore, handle: string | null): StoreOutcome {
  const result = broker.store.append(message);
  return typeof result === 'string' ? refused(broker, result) : { topic: message.topic, result, recallHandle: handle };
}

function delayOf({ properties }: MessageToStore): RequestedDelay {
  const sent = new SentProperties();
  sent.scan(properties);
  return sent;
}

function refused(broker: Broker, refusal: AppendRefusal): StoreOutcome {
  return { refusal: appendRefusal(broker, refusal) };
}
