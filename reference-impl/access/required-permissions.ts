// The permissions that producer and consumer requests require, shared by ACL 1.0 and 2.0.
import { type Fields, fieldsOf, parseFields, textField } from '../remoting/bodies/fields.ts';
import { RequestCode } from '../remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';

export type Action = 'Pub' | 'Sub' | 'Create' | 'Update' | 'Delete' | 'Get' | 'List';

/** A resource that a request accesses, and the actions that permit the access. */
export interface Asked {
  readonly type: 'Topic' | 'Group' | 'Cluster';
  /** Empty if the request omits the name. */
  readonly name: string;
  /** Permission for any one of these actions is sufficient. */
  readonly actions: readonly Action[];
}

const pub: readonly Action[] = ['Pub'];
const sub: readonly Action[] = ['Sub'];
const subOrGet: readonly Action[] = ['Sub', 'Get'];
const subOrUpdate: readonly Action[] = ['Sub', 'Update'];

const retryPrefix = '%RETRY%';

/** The permission required for a topic. A retry topic maps to its group, whose Sub permission also allows sends. */
export function topicAsked(topic: string | null | undefined, actions: readonly Action[]): Asked {
  if (!topic?.startsWith(retryPrefix)) return { type: 'Topic', name: topic ?? '', actions };
  return groupAsked(topic, actions.includes('Pub') ? sub : actions);
}

/** The permission required for a group, given its name or its retry topic. */
export function groupAsked(group: string | null | undefined, actions: readonly Action[]): Asked {
  const name = group ?? '';
  return { type: 'Group', name: name.startsWith(retryPrefix) ? name.slice(retryPrefix.length) : name, actions };
}

/**
 * Returns all permissions that a producer or consumer request requires, or null for other requests. Reads the same
 * fields as the handlers. Throws BODY_MALFORMED.
 */
export function trafficAsked({ code, extFields, body }: RemotingCommand): readonly Asked[] | null {
  const fields: ExtFields = extFields ?? {};
  const { topic, consumerGroup } = fields;
  switch (code) {
    case RequestCode.SEND_MESSAGE:
    case RequestCode.SEND_REPLY_MESSAGE:
    case RequestCode.RECALL_MESSAGE:
      return [topicAsked(topic, pub)];
    case RequestCode.SEND_MESSAGE_V2:
    case RequestCode.SEND_BATCH_MESSAGE:
    case RequestCode.SEND_REPLY_MESSAGE_V2:
      return [topicAsked(fields.b, pub)];
    case RequestCode.PULL_MESSAGE:
    case RequestCode.PEEK_MESSAGE:
      return [topicAsked(topic, sub), groupAsked(consumerGroup, sub)];
    case RequestCode.POP_MESSAGE:
    case RequestCode.ACK_MESSAGE:
    case RequestCode.CHANGE_MESSAGE_INVISIBLETIME:
    case RequestCode.NOTIFICATION:
      return [groupAsked(consumerGroup, sub), topicAsked(topic, sub)];
    case RequestCode.QUERY_MESSAGE:
      return [topicAsked(topic, subOrGet)];
    case RequestCode.UPDATE_CONSUMER_OFFSET:
      return [topicAsked(topic, subOrUpdate), groupAsked(consumerGroup, subOrUpdate)];
    case RequestCode.CONSUMER_SEND_MSG_BACK:
      return [groupAsked(fields.group, sub)];
    case RequestCode.GET_CONSUMER_LIST_BY_GROUP:
      return [groupAsked(consumerGroup, subOrGet)];
    case RequestCode.UNREGISTER_CLIENT:
      return consumerGroup ? [groupAsked(consumerGroup, sub)] : [];
    case RequestCode.HEART_BEAT:
      return heartbeatAsked(body);
    default:
      return null;
  }
}

/** Only the consumers in a heartbeat require permissions. */
function heartbeatAsked(body: Buffer | null): Asked[] {
  const asked: Asked[] = [];
  for (const consumer of membersOf(parseFields(body, 'HeartbeatData').consumerDataSet)) {
    asked.push(groupAsked(textField(consumer, 'groupName'), sub));
    for (const data of membersOf(consumer.subscriptionDataSet)) asked.push(topicAsked(textField(data, 'topic'), sub));
  }
  return asked;
}

function membersOf(value: unknown): Fields[] {
  return Array.isArray(value) ? value.map((member) => fieldsOf(member, 'HeartbeatData')) : [];
}
