// The permissions that ACL 2.0 requires in addition to those it shares with ACL 1.0.
import { fieldsOf, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import {
  type AclAction,
  type RequiredPermission,
  groupPermission,
  topicPermission,
  clientRequestPermissions,
} from '../required-permissions.ts';
import { objectListOf } from './acl.ts';

/**
 * A function that derives the required permissions from one field of a request. If the field is missing, no permission
 * is required.
 */
type FieldPermissions = (fields: ExtFields, actions: readonly AclAction[]) => readonly RequiredPermission[];

const topic =
  (field = 'topic'): FieldPermissions =>
  (fields, actions) =>
    fields[field] ? [topicPermission(fields[field], actions)] : [];
const group =
  (field: string): FieldPermissions =>
  (fields, actions) =>
    fields[field] ? [groupPermission(fields[field], actions)] : [];
const each =
  (separator: string, field: string, asked: typeof topicPermission): FieldPermissions =>
  (fields, actions) =>
    (fields[field] ?? '')
      .split(separator)
      .filter((name) => name !== '')
      .map((name) => asked(name, actions));

const get: readonly AclAction[] = ['Get'];
const sub: readonly AclAction[] = ['Sub'];
const pub: readonly AclAction[] = ['Pub'];
const update: readonly AclAction[] = ['Update'];

/**
 * The permissions for each request code: first the actions, of which any one is sufficient, then the request fields
 * that name topics and groups, in the order in which they are checked.
 */
const permissionsByRequestCode: Readonly<
  Record<number, readonly [actions: readonly AclAction[], ...names: readonly FieldPermissions[]]>
> = {
  [RequestCode.QUERY_CONSUMER_OFFSET]: [['Sub', 'Get'], topic(), group('consumerGroup')],
  [RequestCode.UPDATE_AND_CREATE_TOPIC]: [['Create'], topic()],
  [RequestCode.SEARCH_OFFSET_BY_TIMESTAMP]: [get, topic()],
  [RequestCode.GET_MAX_OFFSET]: [get, topic()],
  [RequestCode.GET_MIN_OFFSET]: [get, topic()],
  [RequestCode.GET_EARLIEST_MSG_STORETIME]: [get, topic()],
  [RequestCode.VIEW_MESSAGE_BY_ID]: [get, topic()],
  [RequestCode.GET_ROUTEINFO_BY_TOPIC]: [['Pub', 'Sub', 'Get'], topic()],
  [RequestCode.GET_TOPIC_STATS_INFO]: [get, topic()],
  [RequestCode.GET_CONSUMER_CONNECTION_LIST]: [get, group('consumerGroup')],
  [RequestCode.DELETE_SUBSCRIPTIONGROUP]: [['Delete'], group('groupName')],
  [RequestCode.GET_CONSUME_STATS]: [get, group('consumerGroup'), topic(), each(';', 'topicList', topicPermission)],
  [RequestCode.DELETE_TOPIC_IN_BROKER]: [['Delete'], topic()],
  [RequestCode.INVOKE_BROKER_TO_RESET_OFFSET]: [update, group('group'), topic()],
  [RequestCode.INVOKE_BROKER_TO_GET_CONSUMER_STATUS]: [get, topic(), group('group')],
  [RequestCode.QUERY_TOPIC_CONSUME_BY_WHO]: [get, topic()],
  [RequestCode.QUERY_CONSUME_TIME_SPAN]: [get, topic(), group('group')],
  [RequestCode.GET_CONSUMER_RUNNING_INFO]: [get, group('consumerGroup')],
  [RequestCode.QUERY_CORRECTION_OFFSET]: [
    get,
    each(',', 'filterGroups', groupPermission),
    group('compareGroup'),
    topic(),
  ],
  [RequestCode.CONSUME_MESSAGE_DIRECTLY]: [sub, group('consumerGroup'), topic()],
  [RequestCode.CLONE_GROUP_OFFSET]: [update, group('destGroup'), topic()],
  [RequestCode.QUERY_CONSUME_QUEUE]: [get, topic(), group('consumerGroup')],
  [RequestCode.RESUME_CHECK_HALF_MESSAGE]: [update, topic()],
  [RequestCode.SEND_REPLY_MESSAGE]: [pub, topic()],
  [RequestCode.SEND_REPLY_MESSAGE_V2]: [pub, topic('b')],
  [RequestCode.QUERY_TOPICS_BY_CONSUMER]: [get, group('group')],
  [RequestCode.QUERY_SUBSCRIPTION_BY_CONSUMER]: [get, group('group'), topic()],
  [RequestCode.GET_TOPIC_CONFIG]: [get, topic()],
  [RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG]: [get, group('group')],
  [RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN]: [update, group('group'), topic()],
  [RequestCode.CHECK_ROCKSDB_CQ_WRITE_PROGRESS]: [get, topic()],
  [RequestCode.LITE_PULL_MESSAGE]: [sub, topic(), group('consumerGroup')],
  [RequestCode.POLLING_INFO]: [get, group('consumerGroup'), topic()],
};

/**
 * All request codes that this server knows. Other codes need no permission, so that a client gets
 * REQUEST_CODE_NOT_SUPPORTED (3) and can fall back.
 */
const knownRequestCodes: ReadonlySet<number> = new Set(Object.values(RequestCode));

/** Read-only requests about the whole broker, which require Get. Unlisted requests require Update. */
const readOnlyRequestCodes: ReadonlySet<number> = new Set([
  RequestCode.GET_ALL_TOPIC_CONFIG,
  RequestCode.GET_BROKER_CONFIG,
  RequestCode.GET_BROKER_RUNTIME_INFO,
  RequestCode.GET_ALL_CONSUMER_OFFSET,
  RequestCode.GET_ALL_DELAY_OFFSET,
  RequestCode.GET_TIMER_CHECK_POINT,
  RequestCode.GET_TIMER_METRICS,
  RequestCode.GET_PRODUCER_CONNECTION_LIST,
  RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_BROKER,
  RequestCode.VIEW_BROKER_STATS_DATA,
  RequestCode.GET_BROKER_CONSUME_STATS,
  RequestCode.QUERY_DATA_VERSION,
  RequestCode.GET_ALL_PRODUCER_INFO,
  RequestCode.EXPORT_ROCKSDB_CONFIG_TO_JSON,
  RequestCode.GET_ALL_MESSAGE_REQUEST_MODE,
  RequestCode.GET_BROKER_MEMBER_GROUP,
  RequestCode.GET_BROKER_HA_STATUS,
  RequestCode.CONTROLLER_GET_REPLICA_INFO,
  RequestCode.GET_BROKER_EPOCH_CACHE,
  RequestCode.CONTROLLER_GET_NEXT_BROKER_ID,
  RequestCode.GET_COLD_DATA_FLOW_CTR_INFO,
  RequestCode.AUTH_GET_USER,
  RequestCode.AUTH_LIST_USER,
  RequestCode.AUTH_GET_ACL,
  RequestCode.AUTH_LIST_ACL,
]);

/** Requests that address a message by commit log offset: the offset's field, and the required actions. */
const requestsByLogOffset: Readonly<Record<number, readonly [field: string, actions: readonly AclAction[]]>> = {
  [RequestCode.VIEW_MESSAGE_BY_ID]: ['offset', get],
  [RequestCode.CONSUMER_SEND_MSG_BACK]: ['offset', sub],
  [RequestCode.END_TRANSACTION]: ['commitLogOffset', pub],
};

export interface PermissionContext {
  readonly clusterName: string;
  readonly topicAt: (offset: number) => string | null;
}

/** Returns all permissions that a request requires under ACL 2.0. Throws BODY_MALFORMED. */
export function requiredPermissionsOf(
  request: RemotingCommand,
  { clusterName, topicAt }: PermissionContext,
): readonly RequiredPermission[] {
  if (!knownRequestCodes.has(request.code)) return [];
  const [field, actions] = requestsByLogOffset[request.code] ?? [];
  if (field === undefined) return permissionsForNamedResources(request, clusterName);
  // Check the stored message's topic too: it may differ from the topic that the request names.
  const commitLogOffset = Number(request.extFields?.[field]);
  const topic = Number.isSafeInteger(commitLogOffset) ? topicAt(commitLogOffset) : null;
  const asked = topic === null ? [] : [topicPermission(topic, actions!)];
  return [...permissionsForNamedResources(request, clusterName), ...asked];
}

function permissionsForNamedResources(request: RemotingCommand, clusterName: string): readonly RequiredPermission[] {
  const traffic = clientRequestPermissions(request) ?? acl2ClientPermissions(request);
  if (traffic !== null) return traffic;
  const { code, body } = request;
  const fields = request.extFields ?? {};
  const cluster = (actions: readonly AclAction[]): RequiredPermission => ({
    type: 'Cluster',
    name: clusterName,
    actions,
  });
  if (code === RequestCode.UPDATE_AND_CREATE_TOPIC_LIST) {
    const topics = objectListOf(parseFields(body, 'CreateTopicListRequestBody').topicConfigList);
    return [cluster(get), ...topics.map((topic) => topicPermission(textField(topic, 'topicName'), ['Create']))];
  }
  const [actions, ...names] = permissionsByRequestCode[code] ?? [readOnlyRequestCodes.has(code) ? get : update];
  const asked = names.flatMap((name) => name(fields, actions));
  // A request that names no topic or group requires permission for the cluster.
  return asked.length > 0 ? asked : [cluster(actions)];
}

/** Permissions for client requests that only ACL 2.0 checks by topic and group. Null for other requests. */
function acl2ClientPermissions({ code, extFields, body }: RemotingCommand): readonly RequiredPermission[] | null {
  switch (code) {
    case RequestCode.END_TRANSACTION:
      return extFields?.topic ? [topicPermission(extFields.topic, pub)] : []; // Old clients omit the topic.
    case RequestCode.LOCK_BATCH_MQ:
    case RequestCode.UNLOCK_BATCH_MQ: {
      const fields = parseFields(body, 'LockBatchRequestBody');
      const topics = objectListOf(fields.mqSet).map((queue) => topicPermission(textField(queue, 'topic'), sub));
      return [groupPermission(textField(fields, 'consumerGroup'), sub), ...topics];
    }
    case RequestCode.CHECK_CLIENT_CONFIG: {
      const fields = parseFields(body, 'CheckClientRequestBody');
      const subscription = fieldsOf(fields.subscriptionData, 'subscriptionData');
      return [groupPermission(textField(fields, 'group'), sub), topicPermission(textField(subscription, 'topic'), sub)];
    }
    case RequestCode.QUERY_ASSIGNMENT: {
      const fields = parseFields(body, 'QueryAssignmentRequestBody');
      return [
        groupPermission(textField(fields, 'consumerGroup'), sub),
        topicPermission(textField(fields, 'topic'), sub),
      ];
    }
    case RequestCode.BATCH_ACK_MESSAGE:
      return objectListOf(parseFields(body, 'BatchAckMessageRequestBody').acks).flatMap((acks) => [
        groupPermission(textField(acks, 'c'), sub),
        topicPermission(textField(acks, 't'), sub),
      ]);
    default:
      return null;
  }
}
