import path from 'node:path';
import { isPackage, projectRoot } from '../../../base/paths/project-root.ts';
import { type Html, html } from '../../../base/text/html.ts';
import { secondsText } from '../../../base/text/units.ts';
import { type Entry, entryId, labSource } from '../logs/entry.ts';
import type { FailureAnalysis } from '../story/analysis.ts';
import type { KnownCause } from '../story/known-causes.ts';
import { momentsOf, type Sentence } from '../story/story.ts';
import type { ScenarioResult } from '../types.ts';
import { fileLink } from './text.ts';

/** An installed package has its manual beside `dist`. */
const manualRoot = isPackage ? path.dirname(projectRoot) : projectRoot;

const basisWords: Readonly<Record<KnownCause['basis'], string>> = {
  verdict: 'Known cause',
  part: 'Known cause of a part of this failure',
  trace: 'Possible cause, whose trace is in the logs',
};

export function renderStory(scenario: ScenarioResult, { story, causes }: FailureAnalysis, runFolder: string): Html {
  const settings = new Set(scenario.asked.map(({ key, value }) => `${key}=${value}`));
  const moments = momentsOf(story.sentences).map((moment) => renderMoment(moment, scenario));
  return html`<section class="story"><h3>${story.title}</h3><p class="summary">${story.summary.join(' ')}</p>${causes.map((cause) => renderKnownCause(cause, runFolder))}<ol>${moments}</ol>${settings.size > 0 && html`<p><small>Settings: ${[...settings].join(', ')}</small></p>`}</section>`;
}

/** The page has the cause's text too, because a report that is copied elsewhere cannot reach the manual. */
function renderKnownCause({ issue, basis }: KnownCause, runFolder: string): Html {
  const page =
    issue.analysis === undefined
      ? path.join(projectRoot, `matrix/known-issues/${issue.id}.yaml`)
      : path.join(manualRoot, `docs/causes/${issue.id}.md`);
  const link = fileLink(path.relative(runFolder, page), issue.id);
  return html`<p class="cause"><b>${basisWords[basis]}: ${link}.</b> ${issue.title} ${issue.cause}</p>`;
}

function renderMoment(sentences: readonly Sentence[], scenario: ScenarioResult): Html {
  const { atMs, role } = sentences[0]!;
  const texts = sentences.map(
    ({ text, evidence }) => html`${text} ${evidence !== null && renderEvidenceLink(evidence, scenario)} `,
  );
  return html`<li class="${role}"><time>${secondsText(atMs - scenario.startedMs, 2)}</time><span>${texts}</span></li>`;
}

/** With scripts, the link leads to its entry in the merged log. Without, it leads to the file. */
function renderEvidenceLink(entry: Entry, { evidence }: ScenarioResult): Html {
  const { source, file, line } = entry;
  const text = source === labSource ? 'evidence' : `${path.basename(file)}:${line}`;
  return html`<a href="${encodeURI(path.posix.join(evidence!, file))}" data-entry="${entryId(entry)}">${text}</a>`;
}
