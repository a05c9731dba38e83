import type { RequiredPermission } from '../required-permissions.ts';
import { findNameIgnoringCase, type ResourcePattern, type ResourceType, resourceTypes } from './names.ts';

/** The target of an ACL entry: `*`, `Topic:*`, `Topic:orders` or `Topic:or*`. */
export interface Resource {
  readonly resourceType: ResourceType;
  readonly resourcePattern: ResourcePattern;
  /** The resource's name, or null if the pattern is `any`. A prefix is stored without its trailing `*`. */
  readonly resourceName: string | null;
}

export function parseResource(text: string | null): Resource | null {
  if (text === '*') return { resourceType: 'Any', resourcePattern: 'any', resourceName: null };
  const [, type = '', name = ''] = /^([^:]*):?(.*)$/s.exec(text ?? '') ?? [];
  const resourceType = findNameIgnoringCase(resourceTypes, type);
  if (resourceType === undefined) return null;
  if (name === '*') return { resourceType, resourcePattern: 'any', resourceName: null };
  if (!name.endsWith('*')) return { resourceType, resourcePattern: 'literal', resourceName: name };
  return { resourceType, resourcePattern: 'prefixed', resourceName: name.slice(0, name.indexOf('*')) };
}

export function resourceText({ resourceType, resourcePattern, resourceName }: Resource): string {
  if (resourceType === 'Any') return '*';
  if (resourcePattern === 'any') return `${resourceType}:*`;
  return `${resourceType}:${resourceName}${resourcePattern === 'prefixed' ? '*' : ''}`;
}

export function isSameResource(a: Resource, b: Resource): boolean {
  return (
    a.resourceType === b.resourceType && a.resourcePattern === b.resourcePattern && a.resourceName === b.resourceName
  );
}

export function resourceCovers(
  { resourceType, resourcePattern, resourceName }: Resource,
  { type, name }: RequiredPermission,
): boolean {
  if (resourceType === 'Any') return true;
  if (resourceType !== type) return false;
  if (resourcePattern === 'any') return true;
  return resourcePattern === 'literal' ? name === resourceName : name.startsWith(resourceName ?? '');
}
