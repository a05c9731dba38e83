import { evidenceOf } from './evidence.ts';
import { issuesRemainingAfterFixes, type KnownIssue, knownIssues, releaseMayHaveIssue } from './known-issue.ts';
import { patchBaseRelease, sourcePatches } from './patches.ts';

const losesInControllerMode = (issue: KnownIssue): boolean =>
  issue.harm === 'lost' && issue.hits.modes.includes('controller') && releaseMayHaveIssue(patchBaseRelease, issue);

/** The known causes of data loss in controller mode that no source patch removes. */
export function unpatchedLossCauses(): KnownIssue[] {
  const patched = sourcePatches().flatMap(({ fixes }) => fixes);
  return issuesRemainingAfterFixes([], patched).filter(losesInControllerMode);
}

/**
 * Counts the known causes of data loss in controller mode that were observed on a server, in any configuration. `stock`
 * counts those of the unpatched release, and `patched` those that remain with the source patches.
 */
export function countObservedLossCauses(): { readonly stock: number; readonly patched: number } {
  const count = (causes: readonly KnownIssue[]) => causes.filter((cause) => evidenceOf(cause).level !== 'read').length;
  return { stock: count(knownIssues().filter(losesInControllerMode)), patched: count(unpatchedLossCauses()) };
}
