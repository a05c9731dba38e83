import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { issueLink } from './known-issues-page.ts';

/** Links to the page of an issue that has an analysis, and otherwise to its file. */
export function causeLink(id: string, text: string): string {
  const issue = knownIssues().find((one) => one.id === id);
  if (issue === undefined) return `[${text}](../../matrix/known-issues/unconfirmed/${id}.yaml)`;
  return issue.analysis === undefined ? issueLink(id, text) : `[${text}](../causes/${id}.md)`;
}
