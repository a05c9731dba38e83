// HEART_BEAT (34), client -> every broker it knows, every 30 s. Body (JSON, members in alphabetical order):
//   clientID | consumerDataSet [{consumeFromWhere, consumeType, groupName, messageModel, subscriptionDataSet [{classFilterMode,
//   codeSet [i32], expressionType, subString, subVersion ms, tagsSet [text], topic}], unitMode}]
//   | heartbeatFingerprint i32 (new) | producerDataSet [{groupName}] | withoutSub boolean (new)
// Source: HeartbeatData, 4.9.7 and 5.3.3.
import { javaHashCode } from '../base/bytes.ts';
import type { Release } from '../base/release.ts';
import { RequestCode } from '../remoting/codes.ts';
import { writeFastjson } from '../base/fastjson-writer.ts';
import type { RequestInit } from '../remoting/types.ts';

export interface ConsumerHeartbeat {
  readonly clientId: string;
  readonly consumerGroup: string;
  readonly topic: string;
  /** The subscription's version: its creation time in ms. */
  readonly subVersion: number;
  /** An SQL92 filter. By default, all messages match. */
  readonly expression?: string;
  /** Whether the group consumes in broadcasting mode, in which every member gets every message. */
  readonly isBroadcast?: boolean;
}

/** The heartbeat of a pull consumer that subscribes to one topic. */
export function consumerHeartbeat(beat: ConsumerHeartbeat, release: Release): RequestInit {
  const { topic, subVersion, expression } = beat;
  const filter = expression === undefined ? {} : { expressionType: 'SQL92', subString: expression };
  const subscription = { ...subscriptionOf(topic, subVersion), ...filter };
  return heartbeatOfConsumer(beat, 'CONSUME_ACTIVELY', [subscription], release);
}

/**
 * The heartbeat of a push consumer that subscribes to some tags of one topic, and unless it broadcasts, to its group's
 * retry topic.
 */
export function pushConsumerHeartbeat(
  beat: Omit<ConsumerHeartbeat, 'expression'> & { readonly tags: readonly string[] },
  release: Release,
): RequestInit {
  const { consumerGroup, topic, subVersion, tags, isBroadcast } = beat;
  const subscriptions = [subscriptionOf(topic, subVersion, tags)];
  if (!isBroadcast) subscriptions.push(subscriptionOf(`%RETRY%${consumerGroup}`, subVersion));
  return heartbeatOfConsumer(beat, 'CONSUME_PASSIVELY', subscriptions, release);
}

function subscriptionOf(topic: string, subVersion: number, tags: readonly string[] = []): object {
  return {
    classFilterMode: false,
    codeSet: tags.map((tag) => javaHashCode(tag)),
    expressionType: 'TAG',
    subString: tags.length === 0 ? '*' : tags.join(' || '),
    subVersion,
    tagsSet: tags,
    topic,
  };
}

function heartbeatOfConsumer(
  { clientId, consumerGroup, isBroadcast }: ConsumerHeartbeat,
  consumeType: string,
  subscriptionDataSet: readonly object[],
  release: Release,
): RequestInit {
  const consumer = {
    consumeFromWhere: 'CONSUME_FROM_LAST_OFFSET',
    consumeType,
    groupName: consumerGroup,
    messageModel: isBroadcast ? 'BROADCASTING' : 'CLUSTERING',
    subscriptionDataSet,
    unitMode: false,
  };
  return heartbeat({ clientId, consumers: [consumer], producerGroups: [] }, release);
}

/** A producer's heartbeat, which lets the broker send it transaction checks. */
export function producerHeartbeat(clientId: string, producerGroup: string, release: Release): RequestInit {
  return heartbeat({ clientId, consumers: [], producerGroups: [producerGroup] }, release);
}

interface HeartbeatContent {
  readonly clientId: string;
  readonly consumers: readonly object[];
  readonly producerGroups: readonly string[];
}

function heartbeat({ clientId, consumers, producerGroups }: HeartbeatContent, release: Release): RequestInit {
  const beat = {
    clientID: clientId,
    consumerDataSet: consumers,
    heartbeatFingerprint: release === 'new' ? 0 : null,
    producerDataSet: producerGroups.map((groupName) => ({ groupName })),
    withoutSub: release === 'new' ? false : null,
  };
  return {
    code: RequestCode.HEART_BEAT,
    extFields: release === 'new' ? {} : null,
    body: Buffer.from(writeFastjson(beat)),
  };
}
