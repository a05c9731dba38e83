import { locationKey } from '../../../lab/settings/endings.ts';
import { isProvenFailure } from '../../report/decide.ts';
import { findingsOf } from '../../report/findings.ts';
import { hadMissingMessages, lossOf } from '../../report/loss.ts';
import type { ScenarioResult, ScenarioRun } from '../../report/types.ts';
import { counted } from '../../../base/text/units.ts';

/**
 * This many failures are rerun first, from different features if possible. If all fail again, the cause is the target
 * and not machine load, so the other reruns are skipped.
 */
const firstOnes = 3;
const most = 20;
/** The most inconclusive scenarios that are rerun. The limit is lower because each takes long. */
const openMost = 10;

interface Again {
  /** Reruns the scenarios one at a time, and returns their results. */
  readonly play: (scenarios: readonly ScenarioResult[]) => Promise<readonly ScenarioResult[]>;
  readonly say: (line: string) => void;
}

/**
 * Reruns failed and inconclusive scenarios. A proven failure in either run stands; the rerun only tells how often it
 * occurs. A liveness failure that does not repeat is flaky, unless messages were missing. A run that could not be
 * carried out gets the verdict of its rerun. A scenario that has already run twice is not rerun.
 */
export async function confirmFailures(
  results: readonly ScenarioResult[],
  { play, say }: Again,
): Promise<ScenarioResult[]> {
  const once = results.filter(({ runs }) => runs === undefined);
  const failed = spread(once.filter(({ verdict }) => verdict === 'fail'));
  const second = new Map<string, ScenarioResult>();
  const runAgain = async (some: readonly ScenarioResult[]) => {
    if (some.length > 0) for (const result of await play(some)) second.set(locationKey(result), result);
  };
  await runAgain(once.filter(({ verdict }) => verdict === 'inconclusive').slice(0, openMost));
  const first = failed.slice(0, firstOnes);
  const others = failed.slice(firstOnes, most);
  await runAgain(first);
  const isBroken = first.every((result) => second.get(locationKey(result))?.verdict === 'fail');
  if (!isBroken) await runAgain(others);
  const left = failed.filter((result) => !second.has(locationKey(result))).length;
  if (left > 0)
    say(
      `${counted(left, 'failure')} not run again: ${isBroken ? `the first ${first.length} failed again` : `the limit is ${most}`}.`,
    );
  return results.map((result) => joined(result, second.get(locationKey(result))));
}

/** The result of a scenario, given its first run and its rerun, if it had one. */
export function joined(first: ScenarioResult, again: ScenarioResult | undefined): ScenarioResult {
  if (again === undefined) return first;
  const runs = [runOf(first), runOf(again)];
  if (isProvenFailure(first)) return { ...first, runs };
  if (isProvenFailure(again)) return { ...again, runs };
  // After a resume, an issue that has become known may explain the first run.
  if (first.verdict === 'deviates' && again.verdict !== 'fail') return { ...first, runs };
  // The rerun sends other messages, so it cannot show what became of those that were missing.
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
    findings: findingsOf(result),
  };
}

/** Interleaves results by feature: the first of each feature, then the second of each, and so on. */
function spread(results: readonly ScenarioResult[]): ScenarioResult[] {
  const features = [...Map.groupBy(results, ({ uri }) => uri).values()];
  const longest = Math.max(0, ...features.map(({ length }) => length));
  return Array.from({ length: longest }, (_, i) => features.flatMap((feature) => feature.slice(i, i + 1))).flat();
}
