import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { isProvenFailure } from '../../report/decide.ts';
import { unexplainedFailureKeys } from '../../report/findings.ts';
import { hadMissingMessages, lossOf } from '../../report/loss.ts';
import type { ScenarioResult, ScenarioRun } from '../../report/types.ts';
import { countWithNoun } from '../../../base/text/units.ts';

/**
 * This many failures are rerun first, from different features if possible. If all of them fail again, the cause is the
 * target and not machine load, so the other reruns are skipped.
 */
const initialRerunCount = 3;
const maxFailureReruns = 20;
/**
 * The maximum number of inconclusive scenarios that are rerun. It is lower than the limit for failures, because each
 * such scenario takes a long time.
 */
const maxInconclusiveReruns = 10;

interface Again {
  /** Reruns the scenarios one at a time, and returns their results. */
  readonly play: (scenarios: readonly ScenarioResult[]) => Promise<readonly ScenarioResult[]>;
  readonly say: (line: string) => void;
  /** Further scenarios to rerun, because timing may explain how they differ from the baseline. */
  readonly unsettled?: readonly ScenarioResult[];
}

/**
 * Reruns failed and inconclusive scenarios. A proven failure in either run remains a failure; the rerun only shows how
 * often it occurs. A liveness failure that does not repeat counts as flaky, unless messages were missing. A run that
 * could not be carried out gets the verdict of its rerun. A scenario that has already run twice is not rerun.
 */
export async function confirmFailures(
  results: readonly ScenarioResult[],
  { play, say, unsettled = [] }: Again,
): Promise<ScenarioResult[]> {
  const once = results.filter(({ runs }) => runs === undefined);
  const failed = spread(once.filter(({ verdict }) => verdict === 'fail'));
  const second = new Map<string, ScenarioResult>();
  const runAgain = async (some: readonly ScenarioResult[]) => {
    if (some.length > 0) for (const result of await play(some)) second.set(scenarioLocationKey(result), result);
  };
  await runAgain(once.filter(({ verdict }) => verdict === 'inconclusive').slice(0, maxInconclusiveReruns));
  await runAgain(unsettled.filter(({ runs }) => runs === undefined).slice(0, maxFailureReruns));
  const first = failed.slice(0, initialRerunCount);
  const others = failed.slice(initialRerunCount, maxFailureReruns);
  await runAgain(first);
  const isBroken = first.every((result) => second.get(scenarioLocationKey(result))?.verdict === 'fail');
  if (!isBroken) await runAgain(others);
  const left = failed.filter((result) => !second.has(scenarioLocationKey(result))).length;
  if (left > 0)
    say(
      `${countWithNoun(left, 'failure')} not run again: ${isBroken ? `the first ${first.length} failed again` : `the limit is ${maxFailureReruns}`}.`,
    );
  return results.map((result) => mergeWithRerun(result, second.get(scenarioLocationKey(result))));
}

/** The result of a scenario, given its first run and its rerun, if it had one. */
export function mergeWithRerun(first: ScenarioResult, again: ScenarioResult | undefined): ScenarioResult {
  if (again === undefined) return first;
  const runs = [runOf(first), runOf(again)];
  if (isProvenFailure(first)) return { ...first, runs };
  if (isProvenFailure(again)) return { ...again, runs };
  // After a resume, an issue that has become known may explain the first run.
  if (first.verdict === 'deviates' && again.verdict !== 'fail') return { ...first, runs };
  // Keep the failure if messages were missing. The rerun sends different messages, so it cannot show what happened to
  // the missing ones.
  const stands = again.verdict === 'fail' || hadMissingMessages(first);
  if (first.verdict === 'fail') return { ...first, verdict: stands ? 'fail' : 'inconclusive', runs };
  return hadMissingMessages(first) && again.verdict !== 'fail' ? { ...first, runs } : { ...again, runs };
}

function runOf(result: ScenarioResult): ScenarioRun {
  const { verdict, startedMs, durationMs, failure, failureDetails, evidence } = result;
  const details = failureDetails && { failureDetails };
  return {
    verdict,
    startedMs,
    durationMs,
    failure,
    ...details,
    evidence,
    loss: lossOf(result),
    findings: unexplainedFailureKeys(result),
  };
}

/** Interleaves results by feature: the first of each feature, then the second of each, and so on. */
function spread(results: readonly ScenarioResult[]): ScenarioResult[] {
  const features = [...Map.groupBy(results, ({ uri }) => uri).values()];
  const longest = Math.max(0, ...features.map(({ length }) => length));
  return Array.from({ length: longest }, (_, i) => features.flatMap((feature) => feature.slice(i, i + 1))).flat();
}
