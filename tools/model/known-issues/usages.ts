// Ways to use a cluster that expose it to a known issue, and that its configuration files cannot rule out.
import { satisfies } from 'semver';
import { t, translated } from '../../base/text/language.ts';
import { measuredChoices } from './failovers.ts';
import { type KnownIssue, knownIssues } from './known-issue.ts';

/** The issues of a release that depend on a usage. */
export function usageIssuesOf(release: string): KnownIssue[] {
  return knownIssues().filter(({ usage, affected }) => usage !== undefined && satisfies(release, affected));
}

/** The sentences that must accompany a recommendation of `release`, unless the usage is known. */
export function usageWarning(release: string, { usage, fixed }: KnownIssue): string {
  const warning = t`Avoid ${release} if ${translated(usage!.condition)}: ${translated(usage!.effect)}.`;
  if (fixed === null) return warning;
  const isMeasured = measuredChoices().some((one) => one.release === fixed);
  return `${warning} ${isMeasured ? t`${fixed} has the fix.` : t`${fixed} has the fix, but is unmeasured.`}`;
}
