// Users and ACLs in requests and responses:
//   UserInfo {"password","userStatus":"enable"|"disable","userType":"Super"|"Normal","username"}
//   AclInfo {"policies":[{"entries":[{"actions":["Pub"],"decision":"Allow"|"Deny","resource":"Topic:orders",
//     "sourceIps":["10.0.0.0/8"]}],"policyType":"Custom"|"Default"}],"subject":"User:<name>"}
import { type Fields, requiredFields, textField, textList } from '../../remoting/bodies/fields.ts';
import { type Acl, objectListOf, type Policy, type PolicyEntry } from './acl.ts';
import { AccountRefusal } from './account-refusal.ts';
import { actionNames, decisions, findNameIgnoringCase, policyTypes, userStatuses, userTypes } from './names.ts';
import { parseResource, resourceText } from './resource.ts';
import { isSourceAddress } from './source-addresses.ts';
import type { User } from './user.ts';

/** Omitted or unrecognized values are undefined. */
export type UserUpdate = Partial<Omit<User, 'username'>>;

/** Throws BODY_MALFORMED if the body is missing or invalid. */
export function readUserInfo(body: Buffer | null): UserUpdate {
  const fields = requiredFields(body, 'UserInfo');
  const password = textField(fields, 'password') ?? '';
  const userType = findNameIgnoringCase(userTypes, textField(fields, 'userType'));
  const userStatus = findNameIgnoringCase(userStatuses, textField(fields, 'userStatus'));
  return {
    ...(password.trim() !== '' && { password }),
    ...(userType !== undefined && { userType }),
    ...(userStatus !== undefined && { userStatus }),
  };
}

export function userInfo({ password, userStatus, userType, username }: User) {
  return { password, userStatus, userType, username };
}

/** Throws `AccountRefusal` and BODY_MALFORMED. */
export function readPolicies(given: readonly Fields[]): Policy[] {
  const policies = given
    .map((policy) => ({
      policyType: findNameIgnoringCase(policyTypes, textField(policy, 'policyType')) ?? ('Custom' as const),
      entries: objectListOf(policy.entries).map(readEntry),
    }))
    .filter(({ entries }) => entries.length > 0);
  if (policies.length === 0) throw new AccountRefusal('The policies is empty.');
  return policies;
}

function readEntry(fields: Fields): PolicyEntry {
  const resource = parseResource(textField(fields, 'resource'));
  if (resource === null) throw new AccountRefusal('The resource is null.');
  const actions = texts(fields, 'actions').flatMap((action) => findNameIgnoringCase(actionNames, action) ?? []);
  if (actions.length === 0) throw new AccountRefusal('The actions is empty.');
  if (actions.includes('Any')) throw new AccountRefusal('The actions can not be Any.');
  const sourceIps = texts(fields, 'sourceIps');
  if (sourceIps.some((source) => source.trim() === '')) throw new AccountRefusal('The source ip is empty.');
  if (!sourceIps.every(isSourceAddress)) throw new AccountRefusal('The source ip is invalid.');
  const decision = findNameIgnoringCase(decisions, textField(fields, 'decision'));
  if (decision === undefined) throw new AccountRefusal('The decision is null or illegal.');
  return { resource, actions, sourceIps, decision };
}

/** Like fastjson, accepts a single string in place of a list. */
function texts(fields: Fields, name: string): string[] {
  const value = fields[name];
  return typeof value === 'string' ? [value] : textList(value, name);
}

export function aclInfo({ username, policies }: Acl) {
  return {
    policies: policies.map(({ policyType, entries }) => ({
      entries: entries.map(({ actions, decision, resource, sourceIps }) => ({
        actions,
        decision,
        resource: resourceText(resource),
        sourceIps: sourceIps.length === 0 ? null : sourceIps,
      })),
      policyType,
    })),
    subject: `User:${username}`,
  };
}
