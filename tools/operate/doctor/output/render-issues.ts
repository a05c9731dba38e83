import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import type { Advice } from '../releases/advice.ts';
import { issuesBySeverity, issueClassOf } from '../releases/severity.ts';
import type { ReleaseIssues } from '../releases/release-hits.ts';

/**
 * Renders the extra output of `releases --all`: the known issues of the running release and of the target release, the
 * most severe first.
 */
export function renderIssues({ target }: Advice, columns: number): string {
  return issueLists(target)
    .map((line) => wrapWithIndent(line, columns, '  '))
    .join('\n');
}

function issueLists(target: ReleaseIssues): string[] {
  const issues = issuesBySeverity(target);
  const before = issuesBySeverity(target.current);
  const isUnseen = (issue: KnownIssue) => issueClassOf(issue) === 'unseen';
  const withWorkaround = (issue: KnownIssue) => {
    const isNew = !before.includes(issue);
    const severity = isUnseen(issue) ? null : `[${issueClassOf(issue)}]`;
    return [isNew ? '(new)' : null, severity, titleWithEvidence(issue), workaroundText(issue)]
      .filter(Boolean)
      .join(' ');
  };
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', title, ...items.map((item) => `- ${item}`)];
  return [
    ...list(
      `Issues of ${target.current.version} that ${target.version} removes:`,
      before.filter((issue) => !issues.includes(issue)).map(titleWithEvidence),
    ),
    ...list(`Known issues of ${target.version}:`, issues.filter((issue) => !isUnseen(issue)).map(withWorkaround)),
    ...list(
      `Issues of ${target.version} that were only read in the source:`,
      issues.filter(isUnseen).map(withWorkaround),
    ),
  ];
}
