import { counted, durationText } from '../../../base/text/units.ts';
import type { CommandResult } from '../../../base/text/result.ts';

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
  readonly durationMs: number;
  readonly wasInterrupted: boolean;
  /** The changed classes that no case loaded. */
  readonly unusedClasses: readonly string[];
}

const namesShown = 5;
/** A few cases miss their situation with their fixed seed, even on a release. */
const untestedShareMax = 0.25;

/** @param ofSearch the exit code of the random search */
export function gateExitCode({ grid, scenarios, undecided, finding }: GateResult, ofSearch = 0): 0 | 1 | 2 {
  if (finding.length > 0 || ofSearch === 1) return 1;
  if (undecided.length > 0 || ofSearch === 2) return 2;
  if (grid.compared.length + scenarios.compared.length === 0) return 2;
  return isFinished(grid) && isFinished(scenarios) ? 0 : 2;
}

function isFinished(part: PartResult): boolean {
  const withoutResult = part.untested.filter(({ isUnsupported }) => !isUnsupported).length;
  return casesLeftIn(part).length === 0 && withoutResult <= untestedShareMax * (part.compared.length + withoutResult);
}

function casesLeftIn({ cases, compared, untested }: PartResult): string[] {
  const ran = new Set([...compared, ...untested.map(({ name }) => name)]);
  return cases.filter((name) => !ran.has(name));
}

export function gateVerdict(result: GateResult, ofSearch?: number): string {
  const { baseline } = result;
  return [
    `No compared cell or scenario is worse than on ${baseline}, in simulation.`,
    `This build is worse than ${baseline}, in simulation.`,
    `The comparison with ${baseline} is inconclusive.`,
  ][gateExitCode(result, ofSearch)]!;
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
 * @param isWhole names every case and class, instead of the first few
 */
export function gateSummary(
  result: GateResult,
  search?: Summary & { readonly exitCode: number },
  isWhole = false,
): Summary {
  const { grid, scenarios, suspects, undecided, finding, durationMs, unusedClasses } = result;
  const list = (title: string, names: readonly string[]) => {
    const shown = isWhole ? names : names.slice(0, namesShown);
    const more = shown.length < names.length ? [`${names.length - shown.length} more in outcome.txt`] : [];
    return names.length === 0 ? '' : [title, ...[...shown, ...more].map((name) => `- ${name}`)].join('\n');
  };
  const untested = [...grid.untested, ...scenarios.untested];
  const left = [grid, scenarios].flatMap(casesLeftIn);
  const whyLeft = result.wasInterrupted ? 'the run was interrupted' : 'the time of --for ended';
  const gaps = [
    list(
      'Without a result:',
      untested.map(({ name, reason }) => `${name}: ${reason}`),
    ),
    list(`Not compared, because ${whyLeft}. The same command continues with them:`, left),
    // A case that is left may still load them.
    list(
      'Changed classes that no cell or scenario loaded, and so none executed:',
      left.length > 0 ? [] : unusedClasses,
    ),
  ];
  return {
    details: [
      ...(finding.length > 0 ? [finding.join('\n')] : gaps),
      ...(undecided.length === 0 ? [] : [['Possibly worse:', ...undecided].join('\n')]),
      ...(search?.details ?? []),
    ],
    verdict: gateVerdict(result, search?.exitCode),
    evidence: [
      `Compared: ${grid.compared.length} of ${counted(grid.cases.length, 'cell')} of the grid, and ${scenarios.compared.length} of ${counted(scenarios.cases.length, 'scenario')}, in ${durationText(durationMs)}. Rerun with new seeds: ${counted(suspects, 'suspect')}.`,
      ...(search === undefined ? [] : [`Random search: ${search.verdict}`, ...(search.evidence ?? [])]),
    ],
    notTested: [
      ...(untested.length + left.length === 0 ? [] : [`${untested.length + left.length} of the cells and scenarios`]),
      ...(search?.notTested ?? ['real processes']),
    ],
  };
}
