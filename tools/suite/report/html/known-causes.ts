// Embeds the documentation of each known issue that the report names, so that the report's links work wherever it is
// copied.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isInstalledPackage, projectRoot } from '../../../base/paths/project-root.ts';
import { type Html, html, noHtml } from '../../../base/text/html.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';

/** The folder that contains `docs`. In an installed package, `docs` is beside `dist`. */
const manualRoot = isInstalledPackage ? path.dirname(projectRoot) : projectRoot;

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
  // Replace relative links with their text, because their targets are not part of the report.
  const shown = text.replaceAll(/\[([^\]]*)\]\((?!https:)[^)]*\)/g, '$1');
  return html`<details id="${anchorOf(issue)}"><summary>${issue.title}</summary><p><small>A copy of Switchlab’s ${file}</small></p><pre>${shown}</pre></details>`;
}
