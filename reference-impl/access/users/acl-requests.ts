// Handlers for the ACL 2.0 requests that manage ACLs:
// - AUTH_CREATE_ACL (3006) and AUTH_UPDATE_ACL (3007) have the ext field `subject` and an AclInfo body, whose subject
//   takes precedence. Both merge the policies into the existing ACL.
// - AUTH_DELETE_ACL (3008) has the ext fields `subject`, `policyType` and `resource`. Without a resource, it deletes
//   all rules.
// - AUTH_GET_ACL (3009) has the ext field `subject`.\n- AUTH_LIST_ACL (3010) has the ext fields `subjectFilter` and
//   `resourceFilter`, which match substrings of the names.
import { SwitchlabError } from '../../base/errors.ts';
import { parseFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import { toAclInfoBody, readPolicies } from './account-bodies.ts';
import { AccountRefusal, catchingRefusals, successResponse } from './account-refusal.ts';
import type { AccountTables } from './account-tables.ts';
import { type Acl, objectListOf, mergePolicies, withoutAclEntry } from './acl.ts';
import { findNameIgnoringCase, policyTypes } from './names.ts';
import { parseResource, resourceText } from './resource.ts';

export function aclRequestHandlers(tables: AccountTables): Readonly<Record<number, RequestHandler>> {
  const existing = (username: string): string => {
    if (tables.user(username) === undefined) throw new AccountRefusal('The subject is not exist.');
    return username;
  };

  const put = (extFields: ExtFields, { body }: RemotingCommand): ResponseInit => {
    const info = parseFields(body, 'AclInfo');
    const given = objectListOf(info.policies);
    if (given.length === 0) throw new SwitchlabError('BODY_MALFORMED', 'The body of acl is null');
    const username = userIn(textField(info, 'subject')) ?? requiredUser(extFields);
    const policies = readPolicies(given);
    if (tables.user(username) === undefined) throw new AccountRefusal(`The subject of User:${username} is not exist.`);
    const former = tables.acl(username);
    tables.putAcl(former === undefined ? { username, policies } : mergePolicies(former, policies));
    return successResponse;
  };

  const remove = (extFields: ExtFields): ResponseInit => {
    const named = userIn(extFields.subject);
    if (named === null) throw new AccountRefusal('The subject is null.');
    const username = existing(named);
    const acl = tables.acl(username);
    if (acl === undefined) throw new AccountRefusal('The acl is not exist.');
    const rest = withoutEntry(acl, extFields);
    if (rest.policies.length === 0) tables.deleteAcl(username);
    else tables.putAcl(rest);
    return successResponse;
  };

  const get = (extFields: ExtFields): ResponseInit => {
    const acl = tables.acl(existing(requiredUser(extFields)));
    return acl === undefined
      ? successResponse
      : { ...successResponse, body: Buffer.from(writeFastjson(toAclInfoBody(acl))) };
  };

  const list = ({ subjectFilter = '', resourceFilter = '' }: ExtFields): ResponseInit => {
    const acls = tables
      .acls()
      .filter(({ username }) => subjectFilter.trim() === '' || `User:${username}`.includes(subjectFilter))
      .map((acl) => (resourceFilter.trim() === '' ? acl : withResource(acl, resourceFilter)))
      .filter(({ policies }) => policies.length > 0);
    return acls.length === 0
      ? successResponse
      : { ...successResponse, body: Buffer.from(writeFastjson(acls.map(toAclInfoBody))) };
  };

  return {
    [RequestCode.AUTH_CREATE_ACL]: catchingRefusals(put),
    [RequestCode.AUTH_UPDATE_ACL]: catchingRefusals(put),
    [RequestCode.AUTH_DELETE_ACL]: catchingRefusals(remove),
    [RequestCode.AUTH_GET_ACL]: catchingRefusals(get),
    [RequestCode.AUTH_LIST_ACL]: catchingRefusals(list),
  };
}

/** Extracts the name from `User:<name>`. Returns null for other subjects, since only users have ACLs. */
function userIn(subject: string | null | undefined): string | null {
  const [type = '', ...name] = (subject ?? '').split(':');
  return type.toLowerCase() === 'user' ? name.join(':') : null;
}

function requiredUser({ subject = '' }: ExtFields): string {
  const username = userIn(subject);
  if (username !== null) return username;
  throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `The subject "${subject}" is not User:<name>.`);
}

/**
 * Returns the ACL without the entry for the given resource, or without any entries if no resource is given. An invalid
 * resource is refused, so that it cannot remove all entries.
 */
function withoutEntry(acl: Acl, { policyType = '', resource: text = '' }: ExtFields): Acl {
  if (text.trim() === '') return { ...acl, policies: [] };
  const resource = parseResource(text);
  if (resource === null) throw new AccountRefusal('The resource is null.');
  return withoutAclEntry(acl, findNameIgnoringCase(policyTypes, policyType) ?? 'Custom', resource);
}

function withResource(acl: Acl, filter: string): Acl {
  const policies = acl.policies
    .map((policy) => ({
      ...policy,
      entries: policy.entries.filter(({ resource }) => resourceText(resource).includes(filter)),
    }))
    .filter(({ entries }) => entries.length > 0);
  return { ...acl, policies };
}
