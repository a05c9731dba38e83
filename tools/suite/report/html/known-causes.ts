// The report carries the page of each known cause that it names, so that its links work wherever it is copied.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isPackage, projectRoot } from '../../../base/paths/project-root.ts';
import { type Html, html, noHtml } from '../../../base/text/html.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';

/** An installed package has its manual beside `dist`. */
const manualRoot = isPackage ? path.dirname(projectRoot) : projectRoot;

const anchorOf = ({ id }: KnownIssue) => `cause-${id}`;

export const causeLink = (issue: KnownIssue): Html => html`<a href="#${anchorOf(issue)}">${issue.id}</a>`;

export function renderKnownCauses(issues: readonly KnownIssue[]): Html {
  if (issues.length === 0) return noHtml;
  const pages = [...new Map(issues.map((issue) => [issue.id, issue])).values()].map(renderPage);
  return html`<section class="causes" aria-labelledby="causes"><h2 id="causes">Known causes</h2>${pages}</section>`;
}

function renderPage(issue: KnownIssue): Html {
  const hasPage = issue.analysis !== undefined;
  const file = hasPage ? `docs/causes/${issue.id}.md` : `matrix/known-issues/${issue.id}.yaml`;
  const text = readFileSync(path.join(hasPage ? manualRoot : projectRoot, file), 'utf8');
  // The targets of a page's relative links are not part of the report.
  const shown = text.replaceAll(/\[([^\]]*)\]\((?!https:)[^)]*\)/g, '$1');
  return html`<details id="${anchorOf(issue)}"><summary>${issue.title}</summary><p><small>A copy of Switchlab’s ${file}</small></p><pre>${shown}</pre></details>`;
}
