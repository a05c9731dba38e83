// The permissions that producer and consumer requests require, shared by ACL 1.0 and 2.0.
import { type BodyFields, fieldsOf, parseFields, textField } from '../remoting/bodies/fields.ts';
import { RequestCode } from '../remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';

export type AclAction = 'Pub' | 'Sub' | 'Create' | 'Update' | 'Delete' | 'Get' | 'List';

export interface RequiredPermission {
  readonly type: 'Topic' | 'Group' | 'Cluster';
  /** The name of the topic, group or cluster. Empty if the request omits the name. */
  readonly name: string;
  /** Permission for any one of these actions is sufficient. */
  readonly actions: readonly AclAction[];
}

const pub: readonly AclAction[] = ['Pub'];
const sub: readonly AclAction[] = ['Sub'];
const subOrGet: readonly AclAction[] = ['Sub', 'Get'];
const subOrUpdate: readonly AclAction[] = ['Sub', 'Update'];

const retryPrefix = '%RETRY%';

/**
 * Returns the permission required for `actions` on a topic. A retry topic requires a permission on its consumer group
 * instead, and Sub on that group also allows sending to the retry topic.
 */
export function topicPermission(topic: string | null | undefined, actions: readonly AclAction[]): RequiredPermission {
  if (!topic?.startsWith(retryPrefix)) return { type: 'Topic', name: topic ?? '', actions };
  return groupPermission(topic, actions.includes('Pub') ? sub : actions);
}

export function groupPermission(group: string | null | undefined, actions: readonly AclAction[]): RequiredPermission {
  const name = group ?? '';
  return { type: 'Group', name: name.startsWith(retryPrefix) ? name.slice(retryPrefix.length) : name, actions };
}

/**
 * Returns all permissions that a producer or consumer request requires, or null for other requests. Reads the same
 * fields as the handlers. Throws BODY_MALFORMED.
 */
export function clientRequestPermissions({
  code,
  extFields,
  body,
}: RemotingCommand): readonly RequiredPermission[] | null {
  const fields: ExtFields = extFields ?? {};
  const { topic, consumerGroup } = fields;
  switch (code) {
    case RequestCode.SEND_MESSAGE:
    case RequestCode.SEND_REPLY_MESSAGE:
    case RequestCode.RECALL_MESSAGE:
      return [topicPermission(topic, pub)];
    case RequestCode.SEND_MESSAGE_V2:
    case RequestCode.SEND_BATCH_MESSAGE:
    case RequestCode.SEND_REPLY_MESSAGE_V2:
      return [topicPermission(fields.b, pub)];
    case RequestCode.PULL_MESSAGE:
    case RequestCode.PEEK_MESSAGE:
      return [topicPermission(topic, sub), groupPermission(consumerGroup, sub)];
    case RequestCode.POP_MESSAGE:
    case RequestCode.ACK_MESSAGE:
    case RequestCode.CHANGE_MESSAGE_INVISIBLETIME:
    case RequestCode.NOTIFICATION:
      return [groupPermission(consumerGroup, sub), topicPermission(topic, sub)];
    case RequestCode.QUERY_MESSAGE:
      return [topicPermission(topic, subOrGet)];
    case RequestCode.UPDATE_CONSUMER_OFFSET:
      return [topicPermission(topic, subOrUpdate), groupPermission(consumerGroup, subOrUpdate)];
    case RequestCode.CONSUMER_SEND_MSG_BACK:
      return [groupPermission(fields.group, sub)];
    case RequestCode.GET_CONSUMER_LIST_BY_GROUP:
      return [groupPermission(consumerGroup, subOrGet)];
    case RequestCode.UNREGISTER_CLIENT:
      return consumerGroup ? [groupPermission(consumerGroup, sub)] : [];
    case RequestCode.HEART_BEAT:
      return heartbeatPermissions(body);
    default:
      return null;
  }
}

/**
 * Returns the permissions that a heartbeat requires: Sub on the group and the topics of each consumer in it. Producers
 * require none.
 */
function heartbeatPermissions(body: Buffer | null): RequiredPermission[] {
  const asked: RequiredPermission[] = [];
  for (const consumer of membersOf(parseFields(body, 'HeartbeatData').consumerDataSet)) {
    asked.push(groupPermission(textField(consumer, 'groupName'), sub));
    for (const data of membersOf(consumer.subscriptionDataSet))
      asked.push(topicPermission(textField(data, 'topic'), sub));
  }
  return asked;
}

function membersOf(value: unknown): BodyFields[] {
  return Array.isArray(value) ? value.map((member) => fieldsOf(member, 'HeartbeatData')) : [];
}
