import { counted, durationText } from '../../../base/text/units.ts';
import type { CommandResult, NextStep } from '../../../base/text/result.ts';
import { loneLossBlock } from './lone-losses.ts';

/** A case that ran, but tested nothing on one of the builds. */
export interface UntestedCase {
  readonly name: string;
  readonly reason: string;
  /** No run can test it, as with a scenario that needs real processes. */
  readonly isUnsupported?: true;
}

/** The cases of the grid, or the gate's scenarios. */
export interface PartResult {
  readonly cases: readonly string[];
  readonly compared: readonly string[];
  /** Those of `compared` that had the baseline's history. */
  readonly equal: readonly string[];
  /** They did not run on the build, because they cannot differ. */
  readonly leftOut: readonly string[];
  readonly untested: readonly UntestedCase[];
}

export interface GateResult {
  readonly baseline: string;
  readonly grid: PartResult;
  readonly scenarios: PartResult;
  readonly suspects: number;
  /** This and the next are lines of the summary. */
  readonly undecided: readonly string[];
  readonly finding: readonly string[];
  /** A text for each run in which only the build lost messages. */
  readonly losses: readonly string[];
  readonly durationMs: number;
  readonly wasInterrupted: boolean;
  /** No instruction, declaration, resource or library differs. */
  readonly isUnchanged: boolean;
  /** The number of cases that have run on the baseline, if the purpose was to cache them. */
  readonly cached?: number;
  /** The changes because of which no case is left out. */
  readonly everywhere: readonly string[];
  /** The changed methods that no case executed. */
  readonly unusedMethods: readonly string[];
}

const namesShown = 5;
/** A few cases miss their situation with their fixed seed, even on a release. */
const untestedShareMax = 0.25;

/** @param ofSearch the exit code of the random search */
export function gateExitCode({ grid, scenarios, undecided, finding }: GateResult, ofSearch = 0): 0 | 1 | 2 {
  if (finding.length > 0 || ofSearch === 1) return 1;
  if (undecided.length > 0 || ofSearch === 2) return 2;
  if (testedIn(grid) + testedIn(scenarios) === 0) return 2;
  return isFinished(grid) && isFinished(scenarios) ? 0 : 2;
}

const testedIn = ({ compared, leftOut }: PartResult) => compared.length + leftOut.length;

function isFinished(part: PartResult): boolean {
  const withoutResult = part.untested.filter(({ isUnsupported }) => !isUnsupported).length;
  return casesLeftIn(part).length === 0 && withoutResult <= untestedShareMax * (testedIn(part) + withoutResult);
}

function casesLeftIn({ cases, compared, leftOut, untested }: PartResult): string[] {
  const ran = new Set([...compared, ...leftOut, ...untested.map(({ name }) => name)]);
  return cases.filter((name) => !ran.has(name));
}

export function gateVerdict(result: GateResult, ofSearch?: number): string {
  const { baseline } = result;
  return [
    passText(result),
    `This build is worse than ${baseline}, in simulation.`,
    `The comparison with ${baseline} is inconclusive.`,
  ][gateExitCode(result, ofSearch)]!;
}

function passText({ baseline, grid, scenarios, isUnchanged }: GateResult): string {
  if (isUnchanged) return `This build has the same code as ${baseline}, so there is nothing to compare.`;
  return grid.compared.length + scenarios.compared.length === 0
    ? `No cell or scenario executes what has changed since ${baseline}, so the change is not tested.`
    : `No compared cell or scenario is worse than on ${baseline}, in simulation.`;
}

/** After a run without a random search. @param commands repeat the run, or add the search to it */
export function gateNextStep(result: GateResult, { again, search }: Record<'again' | 'search', string>): NextStep {
  const steps: NextStep[] = [
    ['To also search at random for an hour:', search],
    ['Look for the cause in the changes above. To compare again after a fix:', again],
    ['Resolve what is listed above. To continue:', again],
  ];
  if (gateExitCode(result) === 0 && result.losses.length > 0)
    return ['Replay the losses above. To also search at random for an hour:', search];
  return steps[gateExitCode(result)]!;
}

/** Says which two builds are compared. @param baseline has a `note` if it is not the one that the user named */
export function buildLines(digest: string, baseline: { readonly digest: string; readonly note?: string }): string[] {
  const digests =
    digest === baseline.digest
      ? `This build and the baseline are identical, so no change is tested. Both have the digest ${digest}.`
      : `Digests: ${digest} for this build, and ${baseline.digest} for the baseline.`;
  return baseline.note === undefined ? [digests] : [baseline.note, digests];
}

type Summary = Omit<CommandResult, 'next'>;

/**
 * @param search the result of the random search, if it ran
 * @param isWhole names every case and method, instead of the first few
 */
export function gateSummary(
  result: GateResult,
  search?: Summary & { readonly exitCode: number },
  isWhole = false,
): Summary {
  const { grid, scenarios, suspects, undecided, finding, losses, durationMs, everywhere, cached } = result;
  const list = (title: string, names: readonly string[]) => {
    const shown = isWhole ? names : names.slice(0, namesShown);
    const more = shown.length < names.length ? [`${names.length - shown.length} more in outcome.txt`] : [];
    return names.length === 0 ? '' : [title, ...[...shown, ...more].map((name) => `- ${name}`)].join('\n');
  };
  const untested = [...grid.untested, ...scenarios.untested];
  const left = [grid, scenarios].flatMap(casesLeftIn);
  // A case that is left may still execute them.
  const unusedMethods = left.length > 0 || finding.length > 0 ? [] : result.unusedMethods;
  const total = (kind: 'equal' | 'leftOut') => grid[kind].length + scenarios[kind].length;
  const whyLeft = result.wasInterrupted ? 'the run was interrupted' : 'the time of --for ended';
  const gaps = [
    list(
      'Without a result:',
      untested.map(({ name, reason }) => `${name}: ${reason}`),
    ),
    list(`Not compared, because ${whyLeft}. The same command continues with them:`, left),
    list('No case was left out, because these changes can affect any:', everywhere),
    list('Not tested, because no cell or scenario executes these changed methods:', unusedMethods),
  ];
  return {
    details: [
      loneLossBlock(losses),
      ...(finding.length > 0 ? [] : gaps),
      ...(undecided.length === 0 ? [] : [['Possibly worse:', ...undecided].join('\n')]),
      finding.join('\n'),
      ...(search?.details ?? []),
    ],
    verdict: gateVerdict(result, search?.exitCode),
    evidence: [
      `Compared: ${grid.compared.length} of ${counted(grid.cases.length, 'cell')} of the grid, and ${scenarios.compared.length} of ${counted(scenarios.cases.length, 'scenario')}, in ${durationText(durationMs)}. Rerun with new seeds: ${counted(suspects, 'suspect')}.`,
      `With the baseline's history: ${total('equal')} of these. Left out, because they execute no change: ${total('leftOut')}.`,
      ...(cached === undefined ? [] : [`The cache has the first runs of ${counted(cached, 'case')} on the baseline.`]),
      ...(losses.length === 0
        ? []
        : [`Only this build lost messages in ${counted(losses.length, 'run')}, listed above.`]),
      ...(search === undefined ? [] : [`Random search: ${search.verdict}`, ...(search.evidence ?? [])]),
    ],
    notTested: [
      ...(unusedMethods.length === 0 ? [] : [counted(unusedMethods.length, 'changed method')]),
      ...(untested.length + left.length === 0 ? [] : [`${untested.length + left.length} of the cells and scenarios`]),
      ...(search?.notTested ?? ['real processes']),
    ],
  };
}
