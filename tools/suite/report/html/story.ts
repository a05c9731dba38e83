import path from 'node:path';
import { type Html, html } from '../../../base/text/html.ts';
import { secondsText } from '../../../base/text/units.ts';
import { type MergedLogEntry, entryId, labSource } from '../logs/entry.ts';
import type { FailureAnalysis } from '../story/analysis.ts';
import type { KnownCause } from '../story/known-causes.ts';
import { groupSentencesByMoment, type StorySentence } from '../story/story.ts';
import type { ScenarioResult } from '../types.ts';
import { causeLink } from './known-causes.ts';

/** Definitions of RocketMQ's terms, for readers who are new to them. */
const glossary = {
  SyncStateSet: 'the replicas that count as up to date, and from which the controllers elect a master',
  epoch: 'the time in office of one master; each election begins the next',
  offset: 'a position in a broker’s commit log, in bytes',
};

const basisWords: Readonly<Record<KnownCause['basis'], string>> = {
  verdict: 'Known cause',
  part: 'Known cause of a part of this failure',
  trace: 'Possible cause, whose trace is in the logs',
};

export function renderStory(scenario: ScenarioResult, { story, causes }: FailureAnalysis): Html {
  const settings = new Set(scenario.asked.map(({ key, value }) => `${key}=${value}`));
  const moments = groupSentencesByMoment(story.sentences).map((moment) => renderMoment(moment, scenario));
  return html`<section class="story"><h3>${story.title}</h3><p class="summary">${story.summary.join(' ')}</p>${causes.map(renderKnownCause)}<ol>${moments}</ol>${renderGlossary(story.sentences)}${settings.size > 0 && html`<p><small>Settings: ${[...settings].join(', ')}</small></p>`}</section>`;
}

function renderKnownCause({ issue, basis }: KnownCause): Html {
  return html`<p class="cause"><b>${basisWords[basis]}: ${causeLink(issue)}.</b> ${issue.title} ${issue.cause}</p>`;
}

function renderGlossary(sentences: readonly StorySentence[]): Html | false {
  const used = Object.entries(glossary).filter(([term]) => sentences.some(({ text }) => text.includes(term)));
  return (
    used.length > 0 && html`<p><small>${used.map(([term, meaning]) => html`<b>${term}</b>: ${meaning}. `)}</small></p>`
  );
}

function renderMoment(sentences: readonly StorySentence[], scenario: ScenarioResult): Html {
  const { atMs, role } = sentences[0]!;
  const texts = sentences.map(
    ({ text, evidence }) => html`${text} ${evidence !== null && renderEvidenceLink(evidence, scenario)} `,
  );
  return html`<li class="${role}"><time>${secondsText(atMs - scenario.startedMs, 2)}</time><span>${texts}</span></li>`;
}

/**
 * Renders a link to a log entry. With scripts enabled, it leads to the entry in the merged log. Otherwise it leads to
 * the log file.
 */
function renderEvidenceLink(entry: MergedLogEntry, { evidence }: ScenarioResult): Html {
  const { source, file, line } = entry;
  const text = source === labSource ? 'evidence' : `${path.basename(file)}:${line}`;
  return html`<a href="${encodeURI(path.posix.join(evidence!, file))}" data-entry="${entryId(entry)}">${text}</a>`;
}
