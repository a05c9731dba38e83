// Everything that the page of a failure shows beyond the timeline.
import path from 'node:path';
import type { FailureDetails } from '../../../base/failure.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { type LogEndSample, logEndsFile } from '../../../lab/run/log-ends.ts';
import { readJsonLines, type ScenarioEvidence } from '../evidence.ts';
import type { FailurePoint } from '../failure.ts';
import { failureEntry, labEntries } from '../logs/lab-entries.ts';
import { type MergedLog, mergeLogs } from '../logs/merged-log.ts';
import { withRoutineAfterRoleChanges } from '../logs/routine-symptoms.ts';
import { readServerLogs } from '../logs/server-logs.ts';
import { failureDetailsOfStep } from '../failure-details.ts';
import { isLoss, violationsInFailure } from '../../../lab/judge/checks.ts';
import { failedSteps } from '../decide.ts';
import { describeFailure, withFullStop } from '../text/plain-failure.ts';
import { truncateWithEllipsis } from '../text/readable-json.ts';
import { failedStep } from '../text/reason.ts';
import type { ScenarioResult } from '../types.ts';
import { failureStory } from './failure-story.ts';
import { type KnownCause, knownCauses } from './known-causes.ts';
import { lossStory, lostMessageLocation } from './loss-story.ts';
import { firstLostMessage, type LostMessages, type LostSend } from './lost-messages.ts';
import { type LostRange, lostRangesOf } from './lost-ranges.ts';
import { type ReplicaHistory, replicaHistories } from './replica-logs.ts';
import type { FailureStory } from './story.ts';

export interface FailureAnalysis {
  readonly story: FailureStory;
  readonly causes: readonly KnownCause[];
  readonly replicas: readonly ReplicaHistory[];
  readonly lostRanges: readonly LostRange[];
  readonly lostSends: readonly LostSend[];
  readonly log: MergedLog;
  readonly partlyRead: readonly string[];
}

const failureTextMax = 300;

export function analyseFailure(
  scenario: ScenarioResult,
  evidence: ScenarioEvidence,
  point: FailurePoint,
  losses: LostMessages,
): FailureAnalysis {
  const { timeline } = evidence;
  const { entries, traces, partlyRead } = readServerLogs(scenario, evidence);
  const servers = withRoutineAfterRoleChanges(entries.toSorted((a, b) => a.atMs - b.atMs));
  const replicas = replicaHistories(readLogEnds(evidence), servers);
  const message = firstLostMessage(losses, evidence);
  const sources = { scenario, timeline, replicas, entries: servers, failure: failedCheck(scenario, message !== null) };
  const place = message && lostMessageLocation(message, sources);
  const story = message === null ? failureStory(point.momentMs, sources) : lossStory(message, place, sources);
  const cited = story.sentences.flatMap((sentence) => sentence.evidence ?? []);
  return {
    story,
    causes: knownCauses(scenario, traces),
    replicas,
    lostRanges: lostRangesOf(message?.recorded ?? [], sources),
    lostSends: message?.recorded ?? [],
    log: mergeLogs({ servers, lab: labEntries(scenario, timeline), cited }, story.troubleMs),
    partlyRead,
  };
}

export function readLogEnds({ folder }: ScenarioEvidence): LogEndSample[] {
  return readJsonLines<LogEndSample>(path.join(folder, logEndsFile));
}

/**
 * Returns a log entry for the failed check: the check that found the loss, or else the one that decided the verdict.
 */
function failedCheck(scenario: ScenarioResult, hasLoss: boolean) {
  const ofLoss = failedSteps(scenario.steps).find((step) =>
    violationsInFailure(failureDetailsOfStep(step)).some(isLoss),
  );
  const step = (hasLoss ? ofLoss : undefined) ?? failedStep(scenario);
  if (step === null) return failureEntry(scenario.startedMs + scenario.durationMs, 'The scenario ends.');
  const details = failureDetailsOfStep(step);
  const loss = violationsInFailure(details).find(isLoss);
  const seen =
    loss?.count === undefined
      ? seenText(details, scenario)
      : `${countWithNoun(loss.count, 'acknowledged message is', 'acknowledged messages are')} missing.`;
  const name = step.kind === 'Hook' ? 'The final audit' : `The step “${step.text}”`;
  return failureEntry(step.endedMs, `${name} fails. ${truncateWithEllipsis(seen, failureTextMax)}`);
}

/**
 * Describes what a failed check observed. A violation is described without its example rows. Machine load is mentioned
 * only if the result is inconclusive.
 */
function seenText(details: FailureDetails, { verdict, broken }: ScenarioResult): string {
  const violation = broken.find(({ text }) => details.message.includes(text));
  if (violation !== undefined) return `It finds: ${withFullStop(violation.summary)}`;
  return describeFailure(verdict === 'inconclusive' ? details : { ...details, busy: undefined }).text;
}
