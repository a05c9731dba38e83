import type { RequiredPermission } from '../required-permissions.ts';
import type { Acl, PolicyEntry } from './acl.ts';
import { resourceCovers } from './resource.ts';
import { matchesSourceAddress } from './source-addresses.ts';

export interface RequestSource {
  readonly address: string;
  /** True if the address comes from a `PROXY` protocol header, which any client can forge. */
  readonly isForwarded: boolean;
}

export function findDecidingAclEntry(
  acl: Acl | undefined,
  asked: RequiredPermission,
  source: RequestSource,
): PolicyEntry | undefined {
  // If several policies have the same type, only the first can allow, but any of them can deny.
  const fitting = (policyType: string) =>
    (acl?.policies ?? [])
      .filter((policy) => policy.policyType === policyType)
      .flatMap(({ entries }, i) => entries.filter(({ decision }) => i === 0 || decision === 'Deny'))
      .filter((entry) => fits(entry, asked, source));
  const custom = fitting('Custom');
  return (custom.length > 0 ? custom : fitting('Default')).sort(comparePrecedence)[0];
}

function fits(
  { resource, actions, sourceIps, decision }: PolicyEntry,
  asked: RequiredPermission,
  source: RequestSource,
): boolean {
  return (
    resourceCovers(resource, asked) &&
    (actions.includes('All') || asked.actions.some((action) => actions.includes(action))) &&
    (sourceIps.length === 0 ||
      (matchesSourceAddress(sourceIps, source.address) && !(source.isForwarded && decision === 'Allow')))
  );
}

/**
 * Orders matching ACL entries by their precedence in 5.3.x. This is not a total order: for some pairs the result
 * depends on the order of the arguments. Getting the same result as Apache RocketMQ therefore relies on V8 and Java
 * using the same sort algorithm (TimSort).
 */
function comparePrecedence(a: PolicyEntry, b: PolicyEntry): number {
  const left = a.resource;
  const right = b.resource;
  if (left.resourceType !== right.resourceType) {
    if (right.resourceType === 'Any') return -1;
    if (left.resourceType === 'Any') return 1;
  } else if (left.resourcePattern !== right.resourcePattern) {
    if (left.resourcePattern !== 'any') return -1;
  } else if (left.resourcePattern === 'prefixed') {
    const difference = (left.resourceName?.length ?? 0) - (right.resourceName?.length ?? 0);
    if (difference !== 0) return difference;
  }
  if (a.decision === 'Deny') return 1;
  return b.decision === 'Deny' ? -1 : 0;
}
