// Apache RocketMQ stores these enums as 1-based numbers, and uses their names in requests and responses.

export const userTypes = ['Super', 'Normal'] as const;
export const userStatuses = ['enable', 'disable'] as const;
export const policyTypes = ['Custom', 'Default'] as const;
export const aclDecisions = ['Allow', 'Deny'] as const;
export const resourceTypes = ['Any', 'Cluster', 'Namespace', 'Topic', 'Group'] as const;
export const resourcePatterns = ['any', 'literal', 'prefixed'] as const;
export const actionNames = ['All', 'Any', 'Pub', 'Sub', 'Create', 'Update', 'Delete', 'Get', 'List'] as const;

export type UserType = (typeof userTypes)[number];
export type UserStatus = (typeof userStatuses)[number];
export type PolicyType = (typeof policyTypes)[number];
export type AclDecision = (typeof aclDecisions)[number];
export type ResourceType = (typeof resourceTypes)[number];
export type ResourcePattern = (typeof resourcePatterns)[number];
export type ActionName = (typeof actionNames)[number];

export function enumNumber<Name extends string>(names: readonly Name[], name: Name): number {
  return names.indexOf(name) + 1;
}

/** Returns the name for a 1-based number. Throws for an unknown number, since a misread rule could grant access. */
export function enumName<Name extends string>(names: readonly Name[], number: unknown): Name {
  const name = names[Number(number) - 1];
  if (name === undefined) throw new RangeError(`${String(number)} is none of 1 to ${names.length}`);
  return name;
}

export function findNameIgnoringCase<Name extends string>(
  names: readonly Name[],
  text: string | null,
): Name | undefined {
  return names.find((name) => name.toLowerCase() === text?.toLowerCase());
}
