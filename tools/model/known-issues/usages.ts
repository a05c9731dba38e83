// A usage is a way of using a cluster that exposes it to a known issue, and that the cluster's configuration files
// cannot rule out.
import { satisfies } from 'semver';
import { t, translated } from '../../base/text/language.ts';
import { type KnownIssue, knownIssues } from './known-issue.ts';

/** Returns the known issues of a release that occur only with a particular usage, such as typed topics. */
export function usageDependentIssues(release: string): KnownIssue[] {
  return knownIssues().filter(({ usage, affected }) => usage !== undefined && satisfies(release, affected));
}

/**
 * Returns the warning about a usage-dependent issue. It must accompany any mention of `release`, unless it is known how
 * the cluster is used.
 */
export function usageWarning(release: string, { usage }: KnownIssue): string {
  return t`${release} has a hazard if ${translated(usage!.condition)}: ${translated(usage!.effect)}.`;
}
