import { inheritedRelease } from '../../lab/targets/target.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { nearestRelease } from '../../model/known-issues/apache-releases.ts';
import type { RecordedResult } from '../../model/known-issues/recorded-results.ts';
import { matchesEarlierLoss, type LossPart } from '../report/loss.ts';
import { withStableKeys } from '../report/scenarios/scenario-names.ts';
import type { PublishedChange, RunReport, ScenarioResult, ScenarioRun } from '../report/types.ts';
import { compactResult, compactRun } from './record.ts';
import {
  hasFailed,
  isDecided,
  type PublishedRelease,
  publishedReleases,
  type WorstPublishedResult,
  worstResultsByScenario,
} from './standing.ts';

/**
 * The factor by which timing alone can change the size of a loss that a known issue or the settings explain. Published
 * runs of one scenario differ by a factor of up to 90.
 */
const timingFactor = 100;
/**
 * The baseline is assumed to have lost at least this many messages as the settings allow, because such a loss occurs
 * only if messages happen to be in flight.
 */
const allowedLeast = 10;

/** The results with which a run is compared. */
export interface Baseline extends Pick<PublishedRelease, 'release' | 'standings'> {
  /** The name of the user's run, if the results are not published ones. */
  readonly run?: string;
}

/** The published release nearest to the tested brokers. Undefined if they are not derived from an Apache release. */
export function publishedBaseline(targets: Targets, published = publishedReleases()): Baseline | undefined {
  const version = inheritedRelease(targets.of('broker', 'new'));
  const nearest =
    version &&
    nearestRelease(
      version,
      published.map(({ release }) => release),
    );
  return published.find(({ release }) => release === nearest);
}

export function baselineOfRun(report: RunReport): Baseline {
  const { target: release, run } = report;
  return { release, run, standings: worstResultsByScenario([compactRun(report, { release, purpose: 'suite' })]) };
}

/**
 * Adds to each result its comparison with the baseline. A user's own scenario is not compared with published results.
 * @param buildIssues the known issues that the tested build has, if that is known
 */
export function withBaselineComparison(
  results: readonly ScenarioResult[],
  baseline: Baseline | undefined,
  buildIssues?: readonly string[],
): ScenarioResult[] {
  if (baseline === undefined) return [...results];
  const { release, run, standings } = baseline;
  return withStableKeys(results).map(([key, result]) => {
    if (run === undefined && (result.id === undefined || !result.uri.startsWith('features/'))) return result;
    const before = standings.get(key);
    const now = compactResult(result);
    const first = changeFromBaseline(before, now, buildIssues);
    const isOrdinary = ({ loss }: ScenarioRun) =>
      changeFromBaseline(before, { ...now, losses: [...(loss?.parts ?? [])] }, buildIssues) === 'unchanged';
    // Timing explains a larger loss if the scenario ran again, and then lost no more than the baseline.
    const change = first === 'larger-loss' && result.runs?.some(isOrdinary) ? 'unchanged' : first;
    // Prefer a baseline result that has a verdict, because the gate asks whether the baseline ever reached one, even if
    // its worst result is undecided.
    const decided = before && ([before, ...before.results].find(isDecided) ?? before);
    const published = { release, ...(run === undefined ? {} : { run }), verdict: decided?.verdict ?? null, change };
    return Object.assign({}, result, { published });
  });
}

export function changeFromBaseline(
  before: WorstPublishedResult | undefined,
  now: RecordedResult,
  buildIssues?: readonly string[],
): PublishedChange {
  const decided = before?.results.filter(isDecided) ?? [];
  // A result without a hash may be of another text of the scenario, so it counts only if there is no other.
  const current = decided.filter(({ hash }) => hash === now.hash || now.hash === undefined);
  const earlier = current.length > 0 ? current : decided.filter(({ hash }) => hash === undefined);
  if (before === undefined || earlier.length === 0 || !isDecided(now)) return 'not-compared';
  const allowed = Math.max(allowedLeast, ...earlier.map((earlierResult) => earlierResult.allowed ?? 0));
  if ((now.allowed ?? 0) > timingFactor * allowed) return 'new-failure';
  if (!hasFailed(now)) {
    if (!earlier.some(hasFailed)) return 'unchanged';
    // A failure in an ending counts as fixed only if this run had the same ending.
    const isRepeated = earlier.some(
      (earlierResult) =>
        hasFailed(earlierResult) && (earlierResult.steps !== 'pass' || earlierResult.ending === now.ending),
    );
    return before.dependsOnTiming || !isRepeated ? 'passed-this-time' : 'fixed';
  }
  const isOld = (finding: string) => earlier.some(({ findings }) => findings?.includes(finding));
  if (now.verdict === 'fail' && !now.findings?.every(isOld)) return 'new-failure';
  if (now.verdict === 'deviates' && !earlier.some(hasFailed) && now.issues === undefined) return 'new-failure';
  // Ignore the known issues of the final audit, which vary with the ending and with timing. The audit's losses are
  // compared below.
  const isNew = issuesInSteps(now).some((id) => earlier.every(({ issues }) => !issues?.includes(id)));
  // Do not count a known issue as new if the baseline's steps always ended early at a bug that this build has fixed,
  // which hid the issues of later steps. Losses still count.
  const wasHidden = earlier.every((earlierResult) =>
    issuesInSteps(earlierResult).some((id) => buildIssues?.includes(id) === false),
  );
  if (isNew && !wasHidden) return 'new-failure';
  const changes = new Set(lossChanges(earlier, now));
  return (['new-failure', 'larger-loss', 'not-compared'] as const).find((change) => changes.has(change)) ?? 'unchanged';
}

function issuesInSteps({ issues = [], inAudit = [] }: RecordedResult): string[] {
  return issues.filter((id) => !inAudit.includes(id));
}

function lossChanges(earlier: readonly RecordedResult[], now: RecordedResult): PublishedChange[] {
  if (now.loss === 'unknown' && now.losses === undefined && earlier.every(({ loss }) => loss === undefined))
    return ['not-compared'];
  // An uncertain loss in the baseline can explain only an uncertain loss in this run.
  const losing = earlier.filter(({ loss, losses }) => loss === 'yes' || (now.loss !== 'yes' && losses !== undefined));
  if (now.losses === undefined) return now.loss === 'yes' && losing.length === 0 ? ['new-failure'] : [];
  const parts = losing.flatMap(({ losses = [] }) => losses) as LossPart[];
  // If known issues that the baseline also had explain every lost message, timing may explain a much larger loss.
  const isKnown =
    now.verdict === 'deviates' && now.issues?.every((id) => losing.some(({ issues }) => issues?.includes(id)));
  return (now.losses as LossPart[]).map((part) => {
    const isAmong = (some: readonly LossPart[]) => matchesEarlierLoss(part, some);
    // A baseline loss without a count cannot show that an unexplained loss has not grown.
    const hasSize = isKnown || part.count === undefined || isAmong(parts.filter(({ count }) => count !== undefined));
    if (isAmong(parts)) return hasSize ? 'unchanged' : 'not-compared';
    if (isKnown && matchesEarlierLoss(part, parts, timingFactor)) return 'larger-loss';
    // A loss of unknown place and size can neither match nor differ.
    const isUndescribed = losing.every(({ losses }) => losses === undefined) && losing.length > 0;
    const isUntried = part.ending !== undefined && earlier.every(({ ending }) => ending !== part.ending);
    return isUndescribed || isUntried ? 'not-compared' : 'new-failure';
  });
}
