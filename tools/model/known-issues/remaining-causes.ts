import { issuesDespite, type KnownIssue, releaseMayHaveIssue } from './known-issue.ts';
import { fixedRelease, sourcePatches } from './patches.ts';

export const losesInControllerMode = (issue: KnownIssue): boolean =>
  issue.harm === 'lost' && issue.hits.modes.includes('controller') && releaseMayHaveIssue(fixedRelease, issue);

/** The known causes of data loss in controller mode that no source patch removes. */
export function unpatchedCauses(): KnownIssue[] {
  const patched = sourcePatches().flatMap(({ fixes }) => fixes);
  return issuesDespite([], patched).filter(losesInControllerMode);
}
