export interface Permission {
  readonly Pub: boolean;
  readonly Sub: boolean;
}

const deny: Permission = { Pub: false, Sub: false };
const permissions: ReadonlyMap<string, Permission> = new Map([
  ['PUB', { Pub: true, Sub: false }],
  ['SUB', { Pub: false, Sub: true }],
  ['PUB|SUB', { Pub: true, Sub: true }],
  ['SUB|PUB', { Pub: true, Sub: true }],
  ['DENY', deny],
]);

export function parsePermission(text: string): Permission | null {
  return permissions.get(text.trim()) ?? null;
}

export function parsePermissionOrDeny(text: string | null): Permission {
  return parsePermission(text ?? '') ?? deny;
}

/** Splits `name=PERM`. Returns null for any other form. */
export function splitPermissionPair(pair: string): readonly [name: string, permission: string] | null {
  const [name, permission, ...more] = pair.split('=').filter((part) => part !== '');
  if (name === undefined || permission === undefined || more.length > 0) return null;
  return [name.trim(), permission.trim()];
}
