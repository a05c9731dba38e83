import { SwitchlabError } from '../../base/errors.ts';
import { type BodyFields, fieldsOf, parseRequiredBody, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { deleteSubscriptionGroup } from '../../remoting/commands/admin/delete-subscription-group.ts';
import { getSubscriptionGroupConfig } from '../../remoting/commands/admin/get-subscription-group-config.ts';
import { updateAndGetGroupForbidden } from '../../remoting/commands/admin/update-and-get-group-forbidden.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { ExtFields, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, refuseConfigChangeOnSlave } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { AttributeRefusal, alterAttributes, groupAttributes } from '../topics/attributes.ts';
import { type GroupConfig, groupConfigFields, readGroupConfig } from './group-config.ts';

export function groupHandlers(broker: Broker): RequestHandlersByCode {
  const shared: RequestHandlersByCode = {
    [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP]: (request) => {
      return update(broker, [parseRequiredBody(request.body, 'SubscriptionGroupConfig')]);
    },
    [RequestCode.DELETE_SUBSCRIPTIONGROUP]: ({ extFields }) => remove(broker, extFields),
    [RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG]: () => jsonResponse(broker.groups.fields()),
  };
  if (broker.release === 'old') return shared;
  return {
    ...shared,
    [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST]: (request) => update(broker, groupList(request)),
    [RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG]: ({ extFields }) => getGroupConfig(broker, extFields),
    [RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN]: ({ extFields }) => updateAndGetForbidden(broker, extFields),
  };
}

function groupList(request: RemotingCommand): BodyFields[] {
  const list = parseRequiredBody(request.body, 'SubscriptionGroupList').groupConfigList;
  if (!Array.isArray(list)) throw new SwitchlabError('BODY_MALFORMED', 'There is no groupConfigList.');
  return list.map((group) => fieldsOf(group, 'SubscriptionGroupConfig'));
}

function update(broker: Broker, bodies: readonly BodyFields[]): ResponseInit {
  const refusal = refuseConfigChangeOnSlave(broker);
  if (refusal !== null) return refusal;
  const groups = bodies.map((body) => readGroupConfig(body, required(textField(body, 'groupName'), 'groupName')));
  // Release 4.9 has no group attributes, so store the groups as they are.
  if (broker.release === 'old') {
    broker.groups.put(...groups);
    return { code: ResponseCode.SUCCESS };
  }
  try {
    broker.groups.put(...groups.map((group) => withAltered(broker, group)));
  } catch (thrown) {
    if (!(thrown instanceof AttributeRefusal)) throw thrown;
    return { code: ResponseCode.SYSTEM_ERROR, remark: thrown.message };
  }
  return { code: ResponseCode.SUCCESS };
}

/** Applies the request's attribute changes to the group's existing attributes. Throws `AttributeRefusal`. */
function withAltered(broker: Broker, group: GroupConfig): GroupConfig {
  const known = broker.groups.get(group.groupName)?.attributes;
  const before = known === undefined ? null : new Map(Object.entries(known));
  const altered = alterAttributes(groupAttributes, before, Object.entries(group.attributes));
  return Object.assign({}, group, { attributes: Object.fromEntries(altered) });
}

function remove(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const refusal = refuseConfigChangeOnSlave(broker);
  if (refusal !== null) return refusal;
  const header = decodeHeader(deleteSubscriptionGroup.request, extFields);
  const group = required(header.groupName, 'groupName');
  broker.groups.delete(group);
  if (broker.release === 'new' ? header.cleanOffset : header.removeOffset) broker.offsets.deleteGroup(group);
  broker.stats.forget((key) => key.endsWith(`@${group}`));
  return { code: ResponseCode.SUCCESS };
}

function getGroupConfig(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const name = required(decodeHeader(getSubscriptionGroupConfig.request, extFields).group, 'group');
  // Apache RocketMQ auto-creates the group even for this read request.
  const group = broker.groups.findOrCreate(name);
  if (group !== undefined) return jsonResponse(groupConfigFields(group, 'new'));
  return { code: ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, remark: 'No group in this broker' };
}

/** Sets whether a group may read a topic if `readable` is given, and returns the current state. */
function updateAndGetForbidden({ groups }: Broker, extFields: ExtFields | null): ResponseInit {
  const header = decodeHeader(updateAndGetGroupForbidden.request, extFields);
  const group = required(header.group, 'group');
  const { topic, readable } = header;
  if (readable !== null) groups.setBarred(group, required(topic, 'topic'), !readable);
  return { ...jsonResponse({ group, readable: topic === null || !groups.isBarred(group, topic), topic }), remark: '' };
}
