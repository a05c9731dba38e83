// Ways to use a cluster that expose it to a known issue, and that its configuration files cannot rule out.
import { satisfies } from 'semver';
import { t, translated } from '../../base/text/language.ts';
import { type KnownIssue, knownIssues } from './known-issue.ts';

/** The issues of a release that depend on a usage. */
export function usageIssuesOf(release: string): KnownIssue[] {
  return knownIssues().filter(({ usage, affected }) => usage !== undefined && satisfies(release, affected));
}

/** The warning that must accompany a mention of `release`, unless the usage is known. */
export function usageWarning(release: string, { usage }: KnownIssue): string {
  return t`${release} has a hazard if ${translated(usage!.condition)}: ${translated(usage!.effect)}.`;
}
