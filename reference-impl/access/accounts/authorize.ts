import type { Release } from '../../base/release.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { type RequiredPermission, groupPermission, clientRequestPermissions } from '../required-permissions.ts';
import type { AclAccount } from './account.ts';

const adminCodes: ReadonlySet<number> = new Set([
  RequestCode.UPDATE_AND_CREATE_TOPIC,
  RequestCode.UPDATE_BROKER_CONFIG,
  RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
  RequestCode.DELETE_SUBSCRIPTIONGROUP,
  RequestCode.DELETE_TOPIC_IN_BROKER,
  RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC,
  RequestCode.UPDATE_AND_CREATE_ACL_CONFIG,
  RequestCode.DELETE_ACL_CONFIG,
  RequestCode.GET_BROKER_CLUSTER_ACL_INFO,
  RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG,
]);

const traceTopic = 'RMQ_SYS_TRACE_TOPIC';
const replyCodes: ReadonlySet<number> = new Set([RequestCode.SEND_REPLY_MESSAGE, RequestCode.SEND_REPLY_MESSAGE_V2]);

/**
 * Returns why an account may not make a request, or null if it may. Every account may send to the trace topic and reply
 * to the cluster's reply topic. Throws BODY_MALFORMED.
 */
export function missingPermission(
  account: AclAccount,
  request: RemotingCommand,
  release: Release,
  clusterName: string,
): string | null {
  const { code } = request;
  if (account.admin && (release === 'new' || !account.hasEntries)) return null;
  if (!account.admin && isAdminCode(code, release))
    return `Need admin permission for request code=${code}, but accessKey=${account.accessKey} is not`;
  const openTopic = replyCodes.has(code) ? `${clusterName}_REPLY_TOPIC` : traceTopic;
  for (const required of permissionsRequiredBy(request, release)) {
    if (account.allows(required) || (required.name === openTopic && required.actions.includes('Pub'))) continue;
    const known = release === 'new' && account.hasEntry(required);
    return `No ${known ? '' : 'default '}permission for ${required.type.toLowerCase()}:${required.name}`;
  }
  return null;
}

function isAdminCode(code: number, release: Release): boolean {
  return adminCodes.has(code) || (release === 'old' && code === RequestCode.GET_BROKER_CLUSTER_ACL_CONFIG);
}

/**
 * Returns the permissions that a request requires. In release 4.9, a send to a retry topic also requires permission for
 * the sender's group.
 */
function permissionsRequiredBy(request: RemotingCommand, release: Release): readonly RequiredPermission[] {
  const required = clientRequestPermissions(request) ?? [];
  const { code, extFields } = request;
  const sender = extFields?.a;
  const isRetry = code === RequestCode.SEND_MESSAGE_V2 && required[0]?.type === 'Group';
  return release === 'old' && isRetry && sender !== undefined
    ? [...required, groupPermission(sender, ['Sub'])]
    : required;
}
