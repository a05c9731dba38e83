import { wrap } from '../../../base/text/wrap.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import type { Advice } from '../releases/advice.ts';
import { classOf } from '../releases/severity.ts';
import type { ReleaseHits } from '../releases/release-hits.ts';

/** What `releases --all` adds: the issues of the current and the advised release. */
export function renderIssues({ best }: Advice, columns: number): string {
  return issueLists(best)
    .map((line) => wrap(line, columns, '  '))
    .join('\n');
}

function issueLists(best: ReleaseHits): string[] {
  const issues = best.hits.map(({ issue }) => issue);
  const before = best.current.hits.map(({ issue }) => issue);
  const isUnseen = (issue: KnownIssue) => classOf(issue) === 'unseen';
  const withWorkaround = (issue: KnownIssue) => {
    const isNew = !before.includes(issue);
    const severity = isUnseen(issue) ? null : `[${classOf(issue)}]`;
    return [isNew ? '(new)' : null, severity, titleWithEvidence(issue), workaroundText(issue)]
      .filter(Boolean)
      .join(' ');
  };
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', title, ...items.map((item) => `- ${item}`)];
  return [
    ...list(
      `Issues of ${best.current.version} that the advice removes:`,
      before.filter((one) => !issues.includes(one)).map(titleWithEvidence),
    ),
    ...list(`Known issues of ${best.version}:`, issues.filter((one) => !isUnseen(one)).map(withWorkaround)),
    ...list(
      `Issues of ${best.version} that were only read in the source:`,
      issues.filter(isUnseen).map(withWorkaround),
    ),
  ];
}
