import { countWithNoun, durationText } from '../../../base/text/units.ts';
import type { CommandResult, NextStep } from '../../../base/text/result.ts';
import { type Outcome, type Verdict, worstOutcome } from '../../../base/verdict.ts';
import { buildOnlyLossSection, hasExcessLosses, type LoneLossCounts, loneLossSentences } from './lone-losses.ts';

/** A case that ran, but tested nothing on one of the builds. */
export interface UntestedCase {
  readonly name: string;
  readonly reason: string;
  /** True if no run can ever test the case, as with a scenario that needs real processes. */
  readonly isUnsupported?: true;
}

/** The result of one part of the gate: either the grid's cells or the gate's scenarios. */
export interface GatePartResult {
  readonly cases: readonly string[];
  readonly compared: readonly string[];
  /** The compared cases whose history was identical on both builds. */
  readonly equal: readonly string[];
  /** The cases that did not run on the build, because their result cannot differ from the baseline's. */
  readonly leftOut: readonly string[];
  readonly untested: readonly UntestedCase[];
}

export interface GateResult {
  readonly baseline: string;
  readonly grid: GatePartResult;
  readonly scenarios: GatePartResult;
  readonly suspects: number;
  /**
   * Summary lines for the undecided differences. Likewise, `finding` holds the summary lines for a confirmed
   * regression.
   */
  readonly undecided: readonly string[];
  readonly finding: readonly string[];
  /** A text for each run in which only the build lost messages. */
  readonly losses: readonly string[];
  readonly loneLosses: LoneLossCounts;
  readonly durationMs: number;
  readonly wasInterrupted: boolean;
  /** True if the builds differ in no instruction, declaration, resource or library. */
  readonly isUnchanged: boolean;
  /**
   * The number of the baseline's runs in the cache. Present only if the purpose of the run was to fill the cache.
   */
  readonly cached?: number;
  /** The changes that can affect any case, so that no case could be skipped. */
  readonly everywhere: readonly string[];
  /** The changed methods that no case executed. */
  readonly unusedMethods: readonly string[];
}

const namesShown = 5;
/**
 * The largest share of cases that may end without a result. Some are tolerated because, even on a release, a few cases
 * do not reach their intended situation with their fixed seed.
 */
const untestedShareMax = 0.25;

/**
 * Fails if the build is worse than the baseline.
 * @param search the verdict of the random search, if it ran
 */
export function gateVerdict(result: GateResult, search?: Verdict): Verdict {
  return { outcome: worstOutcome([outcomeOf(result), search?.outcome ?? 'passed']) };
}

function outcomeOf({ grid, scenarios, undecided, finding, loneLosses }: GateResult): Outcome {
  if (finding.length > 0) return 'failed';
  if (undecided.length > 0 || hasExcessLosses(loneLosses)) return 'undecided';
  if (testedIn(grid) + testedIn(scenarios) === 0) return 'undecided';
  return isFinished(grid) && isFinished(scenarios) ? 'passed' : 'undecided';
}

const testedIn = ({ compared, leftOut }: GatePartResult) => compared.length + leftOut.length;

function isFinished(part: GatePartResult): boolean {
  const withoutResult = part.untested.filter(({ isUnsupported }) => !isUnsupported).length;
  return casesLeftIn(part).length === 0 && withoutResult <= untestedShareMax * (testedIn(part) + withoutResult);
}

function casesLeftIn({ cases, compared, leftOut, untested }: GatePartResult): string[] {
  const ran = new Set([...compared, ...leftOut, ...untested.map(({ name }) => name)]);
  return cases.filter((name) => !ran.has(name));
}

export function gateVerdictText(result: GateResult, { outcome }: Verdict): string {
  const { baseline } = result;
  return {
    passed: passText(result),
    failed: `This build is worse than ${baseline}, in simulation.`,
    undecided: `The comparison with ${baseline} is inconclusive.`,
  }[outcome];
}

function passText({ baseline, grid, scenarios, isUnchanged }: GateResult): string {
  if (isUnchanged) return `This build has the same code as ${baseline}, so there is nothing to compare.`;
  return grid.compared.length + scenarios.compared.length === 0
    ? `No test executes what has changed since ${baseline}, so the change is not tested.`
    : `No compared test is worse than on ${baseline}, in simulation.`;
}

/**
 * Returns the next step to suggest after a gate run without a random search.
 * @param commands `again` repeats the run, and `search` adds the random search to it
 */
export function gateNextStep(
  { loneLosses }: GateResult,
  { outcome }: Verdict,
  { again, search }: Record<'again' | 'search', string>,
): NextStep {
  if (outcome === 'failed') return ['Look for the cause in the changes above. To compare again after a fix:', again];
  const replay = loneLosses.build > 0 ? 'Replay the losses above. ' : '';
  if (outcome === 'undecided') return [`${replay || 'Resolve what is listed above. '}To continue:`, again];
  return [`${replay}To also search at random for an hour:`, search];
}

/**
 * Returns lines that say which two builds are compared.
 * @param baseline has a `note` if it is not the baseline that the user named
 */
export function comparedBuildsLines(
  digest: string,
  baseline: { readonly digest: string; readonly note?: string },
): string[] {
  const digests =
    digest === baseline.digest
      ? `This build and the baseline are identical, so no change is tested. Both have the digest ${digest}.`
      : `Digests: ${digest} for this build, and ${baseline.digest} for the baseline.`;
  return baseline.note === undefined ? [digests] : [baseline.note, digests];
}

type Summary = Omit<CommandResult, 'next'>;

/**
 * Returns the summary of a gate run.
 * @param search the result of the random search, if it ran
 * @param isWhole if true, lists every case and method instead of the first few
 */
export function gateSummary(result: GateResult, verdict: Verdict, search?: Summary, isWhole = false): Summary {
  const { grid, scenarios, suspects, undecided, finding, losses, durationMs, everywhere, cached } = result;
  const list = (title: string, names: readonly string[]) => {
    const shown = isWhole ? names : names.slice(0, namesShown);
    const more = shown.length < names.length ? [`${names.length - shown.length} more in outcome.txt`] : [];
    return names.length === 0 ? '' : [title, ...[...shown, ...more].map((name) => `- ${name}`)].join('\n');
  };
  const untested = [...grid.untested, ...scenarios.untested];
  const left = [grid, scenarios].flatMap(casesLeftIn);
  // Report unexecuted methods only after a complete run, because a case that has not run might execute them.
  const unusedMethods = left.length > 0 || finding.length > 0 ? [] : result.unusedMethods;
  const total = (kind: 'equal' | 'leftOut') => grid[kind].length + scenarios[kind].length;
  const whyLeft = result.wasInterrupted ? 'the run was interrupted' : 'the time of --for ended';
  const gaps = [
    list(
      'Without a result:',
      untested.map(({ name, reason }) => `${name}: ${reason}`),
    ),
    list(`Not compared, because ${whyLeft}. The same command continues with them:`, left),
    list('No test was left out, because these changes can affect any:', everywhere),
    list('Not tested, because no test executes these changed methods:', unusedMethods),
  ];
  return {
    details: [
      buildOnlyLossSection(losses),
      ...(finding.length > 0 ? [] : gaps),
      ...(undecided.length === 0 ? [] : [['Possibly worse:', ...undecided].join('\n')]),
      finding.join('\n'),
      ...(search?.details ?? []),
    ],
    verdict: gateVerdictText(result, verdict),
    evidence: [
      `Compared: ${grid.compared.length} of ${countWithNoun(grid.cases.length, 'test')} of the grid, and ${scenarios.compared.length} of ${countWithNoun(scenarios.cases.length, 'scenario')}, in ${durationText(durationMs)}. Repeated with new seeds: ${countWithNoun(suspects, 'symptom')} that looked worse.`,
      `With the baseline's history: ${total('equal')} of these. Left out, because they execute no change: ${total('leftOut')}.`,
      ...(cached === undefined ? [] : [`The cache has ${countWithNoun(cached, 'run')} of the baseline.`]),
      ...loneLossSentences(result.loneLosses),
      ...(search === undefined ? [] : [`Random search: ${search.verdict}`, ...(search.evidence ?? [])]),
    ],
    notTested: [
      ...(unusedMethods.length === 0 ? [] : [countWithNoun(unusedMethods.length, 'changed method')]),
      ...(untested.length + left.length === 0 ? [] : [`${untested.length + left.length} of the gate's tests`]),
      ...(search?.notTested ?? ['real processes']),
    ],
  };
}
