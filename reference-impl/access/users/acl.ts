// A user's ACL in Apache RocketMQ's database: key `User:<name>`, value
//   {"policies":[{"entries":[entry],"policyType":1 Custom 2 Default}],"subject":{"subjectType":1,"username"}}
//   entry {"actions":[number],"decision":1 Allow 2 Deny,"environment":{"sourceIps":[text]},
//          "resource":{"resourceName","resourcePattern":1 any 2 literal 3 prefixed,"resourceType"}}
import { type BodyFields, fieldsOf, textField, readStringList } from '../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import {
  type ActionName,
  actionNames,
  type AclDecision,
  aclDecisions,
  enumName,
  enumNumber,
  type PolicyType,
  policyTypes,
  resourcePatterns,
  resourceTypes,
} from './names.ts';
import { isSameResource, type Resource } from './resource.ts';

export interface PolicyEntry {
  readonly resource: Resource;
  readonly actions: readonly ActionName[];
  /** Addresses and networks to which the entry applies. Empty means all. */
  readonly sourceIps: readonly string[];
  readonly decision: AclDecision;
}

export interface Policy {
  readonly policyType: PolicyType;
  readonly entries: readonly PolicyEntry[];
}

/** One user's ACL. The Default policy applies only if no entry of the Custom policy matches. */
export interface Acl {
  readonly username: string;
  readonly policies: readonly Policy[];
}

/**
 * Merges `policies` into `acl`, replacing entries for the same resource. An ACL created by a single request can repeat
 * a policy type or a resource; then the first occurrence is replaced.
 */
export function mergePolicies(acl: Acl, policies: readonly Policy[]): Acl {
  const all = [...acl.policies];
  for (const policy of policies) {
    const place = all.findIndex(({ policyType }) => policyType === policy.policyType);
    if (place < 0) all.push(policy);
    else all[place] = { ...policy, entries: withEntries(all[place]!.entries, policy.entries) };
  }
  return { ...acl, policies: all };
}

function withEntries(former: readonly PolicyEntry[], given: readonly PolicyEntry[]): PolicyEntry[] {
  const entries = [...former];
  for (const entry of given) {
    const place = entries.findIndex(({ resource }) => isSameResource(resource, entry.resource));
    entries[place < 0 ? entries.length : place] = entry;
  }
  return entries;
}

/**
 * Returns the ACL without the entry for `resource` in the policy of this type. The policy is removed too if it becomes
 * empty.
 */
export function withoutAclEntry(acl: Acl, policyType: PolicyType, resource: Resource): Acl {
  const policy = acl.policies.find((candidate) => candidate.policyType === policyType);
  const entry = policy?.entries.find((candidate) => isSameResource(candidate.resource, resource));
  if (policy === undefined || entry === undefined) return acl;
  const rest = { ...policy, entries: policy.entries.filter((other) => other !== entry) };
  const policies = acl.policies.map((other) => (other === policy ? rest : other));
  return { ...acl, policies: policies.filter(({ entries }) => entries.length > 0) };
}

export function serializeAcl({ username, policies }: Acl): string {
  return writeFastjson({
    policies: policies.map(({ policyType, entries }) => ({
      entries: entries.map(storedEntry),
      policyType: enumNumber(policyTypes, policyType),
    })),
    subject: { subjectType: 1, username },
  });
}

function storedEntry({ actions, decision, sourceIps, resource }: PolicyEntry) {
  return {
    actions: actions.map((action) => enumNumber(actionNames, action)),
    decision: enumNumber(aclDecisions, decision),
    environment: sourceIps.length === 0 ? {} : { sourceIps },
    resource: {
      resourceName: resource.resourceName,
      resourcePattern: enumNumber(resourcePatterns, resource.resourcePattern),
      resourceType: enumNumber(resourceTypes, resource.resourceType),
    },
  };
}

export function readStoredAcl(username: string, fields: BodyFields): Acl {
  const policies = objectListOf(fields.policies).map((policy) => ({
    policyType: enumName(policyTypes, policy.policyType),
    entries: objectListOf(policy.entries).map(readEntry),
  }));
  return { username, policies };
}

function readEntry(fields: BodyFields): PolicyEntry {
  const resource = fieldsOf(fields.resource, 'resource');
  return {
    actions: readStringList(fields.actions, 'actions').map((action) => enumName(actionNames, action)),
    decision: enumName(aclDecisions, fields.decision),
    sourceIps: readStringList(fieldsOf(fields.environment, 'environment').sourceIps, 'sourceIps'),
    resource: {
      resourceName: textField(resource, 'resourceName'),
      resourcePattern: enumName(resourcePatterns, resource.resourcePattern),
      resourceType: enumName(resourceTypes, resource.resourceType),
    },
  };
}

export function objectListOf(value: unknown): BodyFields[] {
  return Array.isArray(value) ? value.map((member) => fieldsOf(member, 'a member')) : [];
}
