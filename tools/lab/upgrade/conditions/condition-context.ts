import type { Load } from '../load/load.ts';
import type { Site, SiteMember } from '../site.ts';

export interface ConditionContext {
  readonly site: Site;
  readonly load: Load;
  /** The servers that the step applies to. `groups` holds the step's broker groups. */
  readonly members: readonly SiteMember[];
  readonly groups: readonly string[];
  /** Values that a check keeps between the polls of one wait. */
  readonly memory: Map<string, { readonly value: number; readonly sinceMs: number }>;
}

export interface ConditionCheckResult {
  readonly holds: boolean;
  readonly seen: string;
}

/**
 * Builds the result of a condition check.
 * @param wrong why the condition does not hold, or empty if it holds
 */
export function resultFromProblem(wrong: string): ConditionCheckResult {
  return { holds: wrong === '', seen: wrong || 'all of them' };
}
