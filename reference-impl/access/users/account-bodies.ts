// Users and ACLs in requests and responses:
//   UserInfo {"password","userStatus":"enable"|"disable","userType":"Super"|"Normal","username"}
//   AclInfo {"policies":[{"entries":[{"actions":["Pub"],"decision":"Allow"|"Deny","resource":"Topic:orders",
//     "sourceIps":["10.0.0.0/8"]}],"policyType":"Custom"|"Default"}],"subject":"User:<name>"}
import { type BodyFields, parseRequiredBody, textField, readStringList } from '../../remoting/bodies/fields.ts';
import { type Acl, objectListOf, type Policy, type PolicyEntry } from './acl.ts';
import { AccountRefusal } from './account-refusal.ts';
import { actionNames, aclDecisions, findNameIgnoringCase, policyTypes, userStatuses, userTypes } from './names.ts';
import { parseResource, resourceText } from './resource.ts';
import { isSourceAddress } from './source-addresses.ts';
import type { User } from './user.ts';

/**
 * The user properties that a request sets. A property is undefined if the request omits it or gives an unrecognized
 * value.
 */
export type UserUpdate = Partial<Omit<User, 'username'>>;

/** Parses a `UserInfo` request body. Throws BODY_MALFORMED if the body is missing or invalid. */
export function readUserInfo(body: Buffer | null): UserUpdate {
  const fields = parseRequiredBody(body, 'UserInfo');
  const password = textField(fields, 'password') ?? '';
  const userType = findNameIgnoringCase(userTypes, textField(fields, 'userType'));
  const userStatus = findNameIgnoringCase(userStatuses, textField(fields, 'userStatus'));
  return {
    ...(password.trim() !== '' && { password }),
    ...(userType !== undefined && { userType }),
    ...(userStatus !== undefined && { userStatus }),
  };
}

export function toUserInfoBody({ password, userStatus, userType, username }: User) {
  return { password, userStatus, userType, username };
}

/**
 * Parses and validates the policies of an `AclInfo` request body. Throws `AccountRefusal` or BODY_MALFORMED if they are
 * invalid.
 */
export function readPolicies(given: readonly BodyFields[]): Policy[] {
  const policies = given
    .map((policy) => ({
      policyType: findNameIgnoringCase(policyTypes, textField(policy, 'policyType')) ?? ('Custom' as const),
      entries: objectListOf(policy.entries).map(readEntry),
    }))
    .filter(({ entries }) => entries.length > 0);
  if (policies.length === 0) throw new AccountRefusal('The policies is empty.');
  return policies;
}

function readEntry(fields: BodyFields): PolicyEntry {
  const resource = parseResource(textField(fields, 'resource'));
  if (resource === null) throw new AccountRefusal('The resource is null.');
  const actions = texts(fields, 'actions').flatMap((action) => findNameIgnoringCase(actionNames, action) ?? []);
  if (actions.length === 0) throw new AccountRefusal('The actions is empty.');
  if (actions.includes('Any')) throw new AccountRefusal('The actions can not be Any.');
  const sourceIps = texts(fields, 'sourceIps');
  if (sourceIps.some((source) => source.trim() === '')) throw new AccountRefusal('The source ip is empty.');
  if (!sourceIps.every(isSourceAddress)) throw new AccountRefusal('The source ip is invalid.');
  const decision = findNameIgnoringCase(aclDecisions, textField(fields, 'decision'));
  if (decision === undefined) throw new AccountRefusal('The decision is null or illegal.');
  return { resource, actions, sourceIps, decision };
}

/** Reads a field that holds a list of strings. Like fastjson, it accepts a single string in place of the list. */
function texts(fields: BodyFields, name: string): string[] {
  const value = fields[name];
  return typeof value === 'string' ? [value] : readStringList(value, name);
}

export function toAclInfoBody({ username, policies }: Acl) {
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
