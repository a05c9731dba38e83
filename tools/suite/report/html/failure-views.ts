// Renders the story (a step-by-step account), timeline and merged log of each scenario that did not pass, while
// limiting the size of the page.
import { type Html, html } from '../../../base/text/html.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { readEvidence } from '../evidence.ts';
import { failurePointOf } from '../failure.ts';
import { analyseFailure } from '../story/analysis.ts';
import { lostMessagesOf } from '../story/lost-messages.ts';
import { isSmallEnoughToNarrate } from '../text/narrative.ts';
import { severityRank } from '../text/reason.ts';
import type { RunReport, ScenarioResult, Verdict } from '../types.ts';
import { renderLostList } from './lost-list.ts';
import { logSizes, renderMergedLog } from './merged-log.ts';
import { renderStory } from './story.ts';
import { renderTimeline } from './timeline.ts';

export type FailureViews = ReadonlyMap<ScenarioResult, Html>;

interface Parts {
  readonly issues: readonly KnownIssue[];
  readonly story: Html;
  readonly timeline: Html;
  /** The lost messages and the merged log. */
  readonly whole: Html;
  readonly brief: Html;
}

/**
 * How many characters the complete logs may take up in the page of a large run. The remaining failures get only their
 * key lines.
 */
const wholeLogCharacters = 256 * 1024;
/** The verdicts for which a story is shown. Their order decides which scenarios get complete logs first. */
const verdictsWithStory: readonly Verdict[] = ['fail', 'inconclusive', 'deviates'];

export function renderFailureViews(report: RunReport, runFolder: string): FailureViews {
  const scenariosWithStory = report.scenarios
    .filter(({ verdict }) => verdictsWithStory.includes(verdict))
    .sort(
      (a, b) =>
        verdictsWithStory.indexOf(a.verdict) - verdictsWithStory.indexOf(b.verdict) ||
        severityRank(a) - severityRank(b),
    );
  const views = new Map<ScenarioResult, Html>();
  let room = isSmallEnoughToNarrate(report) ? Infinity : wholeLogCharacters;
  for (const scenario of scenariosWithStory) {
    const parts = rememberedParts(scenario, runFolder);
    if (parts === null) continue;
    const { story, timeline, whole, brief } = parts;
    const { length } = whole.toString();
    const lists = length <= room ? whole : brief;
    if (lists === whole) room -= length;
    views.set(
      scenario,
      html`<div class="failure">${story}${!timeline.isEmpty && html`<h3>Timeline</h3>${timeline}`}${lists}</div>`,
    );
  }
  return views;
}

/** The known issues that the stories link to. */
export function issuesLinkedFromViews(views: FailureViews, runFolder: string): KnownIssue[] {
  return [...views.keys()].flatMap((scenario) => rememberedParts(scenario, runFolder)!.issues);
}

/**
 * Caches the rendered parts, because the page of a run in progress is written repeatedly, and reading the logs is slow.
 */
const remembered = new Map<string, Parts | null>();

function rememberedParts(scenario: ScenarioResult, runFolder: string): Parts | null {
  const { evidence, startedMs, verdict, knownIssue, knownIssues } = scenario;
  const key = JSON.stringify([runFolder, evidence, startedMs, verdict, knownIssue, knownIssues]);
  const parts = remembered.get(key) ?? renderParts(scenario, runFolder);
  remembered.set(key, parts);
  return parts;
}

function renderParts(scenario: ScenarioResult, runFolder: string): Parts | null {
  const evidence = readEvidence(runFolder, scenario);
  if (evidence === null) return null;
  const losses = lostMessagesOf(scenario, evidence);
  const analysis = analyseFailure(scenario, evidence, failurePointOf(scenario, evidence)!, losses);
  const { replicas, lostRanges, story, causes } = analysis;
  const lists = (size: keyof typeof logSizes) =>
    html`${renderLostList(scenario, losses, analysis.lostSends, size)}<h3>Log of all servers</h3>${renderMergedLog(scenario, analysis, logSizes[size])}`;
  return {
    issues: causes.map(({ issue }) => issue),
    story: renderStory(scenario, analysis),
    timeline: renderTimeline(scenario, evidence, { losses, replicas, lostRanges, sentences: story.sentences }),
    whole: lists('whole'),
    brief: lists('brief'),
  };
}
