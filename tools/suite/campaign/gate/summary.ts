import { counted, durationText } from '../../../base/text/units.ts';

/** The cases of the grid, or the gate's scenarios. */
export interface PartResult {
  readonly cases: readonly string[];
  readonly compared: readonly string[];
  /** Those that ran, but tested nothing on one of the builds. */
  readonly untested: readonly { readonly name: string; readonly reason: string }[];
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
  /** The changed classes that no case loaded. */
  readonly unusedClasses: readonly string[];
}

const namesShown = 5;

export function gateExitCode({ grid, scenarios, undecided, finding }: GateResult): 0 | 1 | 2 {
  if (finding.length > 0) return 1;
  if (undecided.length > 0) return 2;
  const isOpen = ({ untested, compared }: PartResult) => untested.length > compared.length;
  return grid.compared.length + scenarios.compared.length === 0 || isOpen(grid) || isOpen(scenarios) ? 2 : 0;
}

export function gateVerdict(result: GateResult): string {
  const { baseline } = result;
  return [
    `No compared cell or scenario is worse than on ${baseline}, in simulation.`,
    `This build is worse than ${baseline}, in simulation.`,
    `The comparison with ${baseline} is inconclusive.`,
  ][gateExitCode(result)]!;
}

/** @param isWhole names every case and class, instead of the first few */
export function renderGateSummary(result: GateResult, isWhole = false): string {
  const { grid, scenarios, suspects, undecided, finding, durationMs, unusedClasses } = result;
  const list = (title: string, names: readonly string[]) => {
    const shown = isWhole ? names : names.slice(0, namesShown);
    const more = shown.length < names.length ? [`${names.length - shown.length} more in outcome.txt`] : [];
    return names.length === 0 ? [] : ['', title, ...[...shown, ...more].map((name) => `- ${name}`)];
  };
  const parts = [grid, scenarios];
  const exitCode = gateExitCode(result);
  const left = parts.flatMap(({ cases, compared, untested }) =>
    cases.filter((name) => !compared.includes(name) && untested.every((one) => one.name !== name)),
  );
  return [
    gateVerdict(result),
    `Compared: ${grid.compared.length} of ${counted(grid.cases.length, 'cell')} of the grid, and ${scenarios.compared.length} of ${counted(scenarios.cases.length, 'scenario')}, in ${durationText(durationMs)}. Rerun with new seeds: ${counted(suspects, 'suspect')}.`,
    ...(finding.length === 0 ? [] : ['', ...finding]),
    ...(undecided.length === 0 ? [] : ['', 'Possibly worse:', ...undecided]),
    ...list(
      'Not tested:',
      parts.flatMap(({ untested }) => untested.map(({ name, reason }) => `${name}: ${reason}`)),
    ),
    ...list('Not run, because the time ended. The same command continues with them:', exitCode === 1 ? [] : left),
    ...list('Changed classes that no cell or scenario executed:', exitCode === 1 ? [] : unusedClasses),
  ].join('\n');
}
