// QUERY_CONSUME_TIME_SPAN (303)  ext topic, group
//   response body {"consumeTimeSpanSet":[{consumeTimeStamp, delayTime, maxTimeStamp, messageQueue, minTimeStamp}]}
//   Each timestamp is repeated as text in a …Str field, and is -1 if there is no such message.
import { required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, topicNotExistResponse } from '../answers.ts';
import type { Broker } from '../broker.ts';
import { brokerMessageQueue } from './consume-stats.ts';

export function queryConsumeTimeSpan(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const name = required(extFields?.topic ?? null, 'topic');
  const topic = broker.topics.get(name);
  if (topic === undefined) return topicNotExistResponse(name);
  const group = extFields?.group ?? '';
  const spans = Array.from({ length: topic.writeQueueNums }, (_, queueId) => spanOf(broker, group, name, queueId));
  return jsonResponse({ consumeTimeSpanSet: spans });
}

function spanOf(broker: Broker, group: string, topic: string, queueId: number): object {
  const { store, offsets, clock } = broker;
  const timeAt = (offset: number) => store.storeTimestampAt(topic, queueId, offset);
  const maxOffset = Math.max(0, store.maxOffsetInQueue(topic, queueId));
  const consumed = offsets.query(group, topic, queueId);
  const minTimeStamp = timeAt(store.minOffsetInQueue(topic, queueId));
  const maxTimeStamp = timeAt(maxOffset - 1);
  const consumeTimeStamp = consumed > 0 ? timeAt(consumed - 1) : minTimeStamp;
  return {
    consumeTimeStamp,
    consumeTimeStampStr: timeText(consumeTimeStamp),
    delayTime: consumed < maxOffset ? clock.nowMs() - timeAt(consumed) : 0,
    maxTimeStamp,
    maxTimeStampStr: timeText(maxTimeStamp),
    messageQueue: brokerMessageQueue(broker, topic, queueId),
    minTimeStamp,
    minTimeStampStr: timeText(minTimeStamp),
  };
}

/** Formats a time like `2026-12-21#08:12:11:537`, in local time. */
function timeText(timeMs: number): string {
  const date = new Date(timeMs);
  const text = (value: number, length = 2) => String(value).padStart(length, '0');
  const day = `${text(date.getFullYear(), 4)}-${text(date.getMonth() + 1)}-${text(date.getDate())}`;
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map((value) => text(value)).join(':');
  return `${day}#${time}:${text(date.getMilliseconds(), 3)}`;
}
