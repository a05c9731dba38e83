// HEART_BEAT (34) body, JSON, keys in alphabetical order:
//   clientID | consumerDataSet [{consumeFromWhere, consumeType, groupName, messageModel, subscriptionDataSet, unitMode}]
//   | heartbeatFingerprint int (new) | producerDataSet [{groupName}] | withoutSub bool (new)
import { SwitchlabError } from '../../base/errors.ts';
import type { Release } from '../../base/release.ts';
import { type BodyFields, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { readSubscription, type SubscriptionData } from './subscription.ts';

export interface ConsumerData {
  readonly groupName: string;
  readonly consumeType: string;
  readonly messageModel: string;
  readonly consumeFromWhere: string;
  readonly unitMode: boolean;
  readonly subscriptions: readonly SubscriptionData[];
}

export interface ClientHeartbeat {
  readonly clientID: string;
  readonly consumers: readonly ConsumerData[];
  readonly producerGroups: readonly string[];
  /** The hash of all subscriptions in a V2 heartbeat (release 5), or 0 in a V1 heartbeat. */
  readonly fingerprint: number;
  /** Whether a V2 heartbeat omits the subscriptions because the broker already has them. */
  readonly withoutSub: boolean;
}

/** Parses the body of a HEART_BEAT request. Throws BODY_MALFORMED. */
export function readHeartbeat(body: Buffer | null, release: Release = 'new'): ClientHeartbeat {
  if (body === null) throw new SwitchlabError('BODY_MALFORMED', 'A heartbeat without a body.');
  const fields = parseFields(body, 'HeartbeatData');
  const fingerprint = release === 'old' ? 0 : Number(fields.heartbeatFingerprint ?? 0);
  return {
    clientID: textField(fields, 'clientID') ?? '',
    consumers: listOf(fields, 'consumerDataSet').map(readConsumer),
    producerGroups: listOf(fields, 'producerDataSet').map(groupNameOf),
    fingerprint,
    withoutSub: fingerprint !== 0 && fields.withoutSub === true,
  };
}

function readConsumer(fields: BodyFields): ConsumerData {
  return {
    groupName: groupNameOf(fields),
    consumeType: readEnumField(fields, 'consumeType', 'CONSUME_PASSIVELY'),
    messageModel: readEnumField(fields, 'messageModel', 'CLUSTERING'),
    consumeFromWhere: readEnumField(fields, 'consumeFromWhere', 'CONSUME_FROM_LAST_OFFSET'),
    unitMode: fields.unitMode === true,
    subscriptions: listOf(fields, 'subscriptionDataSet').map(readSubscriptionWithTopic),
  };
}

/** The constants of the Java enums, in ordinal order. */
const enumConstants = {
  consumeType: ['CONSUME_ACTIVELY', 'CONSUME_PASSIVELY', 'CONSUME_POP'],
  messageModel: ['BROADCASTING', 'CLUSTERING'],
  consumeFromWhere: [
    'CONSUME_FROM_LAST_OFFSET',
    'CONSUME_FROM_LAST_OFFSET_AND_FROM_MIN_WHEN_BOOT_FIRST',
    'CONSUME_FROM_MIN_OFFSET',
    'CONSUME_FROM_MAX_OFFSET',
    'CONSUME_FROM_FIRST_OFFSET',
    'CONSUME_FROM_TIMESTAMP',
  ],
} as const;

/**
 * Reads an enum field. Like fastjson, it accepts the name in any case (the Go client sends `BroadCasting`) or the
 * ordinal (which the C++ client sends).
 */
function readEnumField(fields: BodyFields, key: keyof typeof enumConstants, fallback: string): string {
  const value = fields[key];
  const name = typeof value === 'number' ? enumConstants[key][value] : textField(fields, key);
  return (name ?? fallback).toUpperCase();
}

function groupNameOf(fields: BodyFields): string {
  return needed(textField(fields, 'groupName'), 'groupName');
}

function readSubscriptionWithTopic(fields: BodyFields): SubscriptionData {
  needed(textField(fields, 'topic'), 'topic');
  return readSubscription(fields);
}

/** Reads a list field. A missing list is treated as empty, but an explicit null is rejected. */
function listOf(fields: BodyFields, name: string): BodyFields[] {
  const value = needed(fields[name] === undefined ? [] : fields[name], name);
  return Array.isArray(value) ? value : [];
}

function needed<T>(value: T | null, name: string): T {
  if (value === null) throw new SwitchlabError('BODY_MALFORMED', `A heartbeat without ${name}.`);
  return value;
}
