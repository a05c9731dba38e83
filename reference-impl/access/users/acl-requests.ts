// AUTH_CREATE_ACL (3006), AUTH_UPDATE_ACL (3007) ext fields subject; body AclInfo, whose subject wins. Both merge into
// the ACL
// AUTH_DELETE_ACL (3008)                          ext fields subject, policyType, resource. Without a resource: all rules
// AUTH_GET_ACL (3009), AUTH_LIST_ACL (3010)       ext fields subject; subjectFilter, resourceFilter, parts of the names
import { SwitchlabError } from '../../base/errors.ts';
import { parseFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import { aclInfo, readPolicies } from './account-bodies.ts';
import { AccountRefusal, catchingRefusals, success } from './account-refusal.ts';
import type { AccountTables } from './account-tables.ts';
import { type Acl, objectListOf, mergePolicies, withoutAclEntry } from './acl.ts';
import { findNameIgnoringCase, policyTypes } from './names.ts';
import { parseResource, resourceText } from './resource.ts';

export function aclRequests(tables: AccountTables): Readonly<Record<number, RequestHandler>> {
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
    return success;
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
    return success;
  };

  const get = (extFields: ExtFields): ResponseInit => {
    const acl = tables.acl(existing(requiredUser(extFields)));
    return acl === undefined ? success : { ...success, body: Buffer.from(writeFastjson(aclInfo(acl))) };
  };

  const list = ({ subjectFilter = '', resourceFilter = '' }: ExtFields): ResponseInit => {
    const acls = tables
      .acls()
      .filter(({ username }) => subjectFilter.trim() === '' || `User:${username}`.includes(subjectFilter))
      .map((acl) => (resourceFilter.trim() === '' ? acl : withResource(acl, resourceFilter)))
      .filter(({ policies }) => policies.length > 0);
    return acls.length === 0 ? success : { ...success, body: Buffer.from(writeFastjson(acls.map(aclInfo))) };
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

/** Removes one resource's entry, or all entries if no resource is given. An invalid resource must not remove all. */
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
