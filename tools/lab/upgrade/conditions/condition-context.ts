import type { Load } from '../load/load.ts';
import type { Site, SiteMember } from '../site.ts';

export interface ConditionContext {
  readonly site: Site;
  readonly load: Load;
  /** Members and groups of the step. */
  readonly members: readonly SiteMember[];
  readonly groups: readonly string[];
  /** Values that a check keeps between the polls of one wait. */
  readonly memory: Map<string, { readonly value: number; readonly sinceMs: number }>;
}

export interface ConditionCheckResult {
  readonly holds: boolean;
  readonly seen: string;
}

/** @param wrong why the condition does not hold, or empty if it holds */
export function resultWith(wrong: string): ConditionCheckResult {
  return { holds: wrong === '', seen: wrong || 'all of them' };
}
