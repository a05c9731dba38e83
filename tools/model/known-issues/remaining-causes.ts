import { evidenceOf } from './evidence.ts';
import { issuesDespite, type KnownIssue, knownIssues, releaseMayHaveIssue } from './known-issue.ts';
import { fixedRelease, sourcePatches } from './patches.ts';

const losesInControllerMode = (issue: KnownIssue): boolean =>
  issue.harm === 'lost' && issue.hits.modes.includes('controller') && releaseMayHaveIssue(fixedRelease, issue);

/** The known causes of data loss in controller mode that no source patch removes. */
export function unpatchedCauses(): KnownIssue[] {
  const patched = sourcePatches().flatMap(({ fixes }) => fixes);
  return issuesDespite([], patched).filter(losesInControllerMode);
}

/**
 * How many of those causes were seen on a server, in any configuration: all of the release, and those that the patches
 * leave.
 */
export function observedCauses(): { readonly stock: number; readonly patched: number } {
  const count = (causes: readonly KnownIssue[]) => causes.filter((cause) => evidenceOf(cause).level !== 'read').length;
  return { stock: count(knownIssues().filter(losesInControllerMode)), patched: count(unpatchedCauses()) };
}
