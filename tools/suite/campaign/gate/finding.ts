import { tableLines } from '../../../base/text/table.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { BuildRuns } from './build-runs.ts';
import type { BuildChanges } from './changes.ts';
import type { SymptomDifference } from './compare.ts';
import { type SymptomSamples, sumOf } from './rank-test.ts';
import { type ShownBuild, stepLines, withSymptomAsFailure, writeFindingPage } from './shown-run.ts';

const casesShown = 5;
const changesShown = 8;

interface FindingOptions {
  readonly runs: BuildRuns;
  readonly build: ShownBuild;
  readonly changes: BuildChanges;
  /** The folder to which the evidence is written. */
  readonly folder: string;
}

/**
 * Returns the lines that describe a regression: both builds' counts for the first difference, followed by the run that
 * shows it most clearly.
 */
export async function findingLines(
  [first, ...others]: readonly SymptomDifference[],
  { runs, build, changes, folder }: FindingOptions,
): Promise<string[]> {
  const { symptom } = first!;
  const { name, attempt, ...counts } = clearestRun(first!);
  const observed = runs.observed(name, attempt)!;
  const { resembles, untested } = observed;
  const further = [...new Set(others.map((other) => other.symptom))].filter((other) => other !== symptom);
  const heading = [
    ...differenceLines(first!),
    ...(further.length === 0 ? [] : [`Also worse: ${further.join('; ')}.`]),
    ...(resembles.length === 0 ? [] : [`It resembles ${resembles.join(', ')}.`]),
    ...(untested === undefined ? [] : [`The run below did not go as planned. ${untested}`]),
    '',
  ];
  const executed = changes.executedIn(observed, runs.firstRuns);
  const suspected = [
    ...(observed.trace === undefined
      ? listLines('Changed methods:', changes.methods)
      : listLines('Changed methods that this run executed:', executed)),
    ...listLines('Other changes:', [
      ...changes.declarations.map((type) => `the declarations of ${type}`),
      ...changes.everywhere,
    ]),
  ];
  const shown = await runs.show(name, attempt, folder);
  if (typeof shown === 'string')
    return [...heading, `${name}: ${shown}`, ...suspected, `To replay it: ${runs.replayOf(name, attempt, folder)}`];
  const result = withSymptomAsFailure(shown.result, { symptom, ...counts });
  const clues = [
    ...(executed.length === 0 ? [] : [`Changed methods that this run executed: ${executed.join('; ')}.`]),
    `To replay it exactly: ${runs.replayOf(name, attempt, folder)}`,
  ];
  return [
    ...heading,
    ...stepLines(result),
    ...suspected,
    writeFindingPage({ ...shown, result }, { build, clues, folder }),
    ...shown.pointers,
  ];
}

export function differenceLines(difference: SymptomDifference): string[] {
  const { symptom, cases, attempts, samples, chance } = difference;
  const total = (side: keyof SymptomSamples) => sumOf(samples.flatMap((sample) => sample[side]));
  const rows = clearestCases(difference)
    .slice(0, casesShown)
    .map(([name, { build, baseline }]) => [name, build.join(' '), baseline.join(' ')]);
  return [
    `${symptom}: ${total('build')} against the baseline's ${total('baseline')}, in ${countWithNoun(cases.length * attempts.length, 'run')} of each (p = ${chance.toPrecision(1)}).`,
    ...tableLines([['Case', 'This build, by seed', 'Baseline'], ...rows]),
  ];
}

/**
 * Picks the run that shows a difference best: within the clearest case, the attempt in which the build exceeds the
 * baseline most. Also returns both builds' counts.
 */
export function clearestRun(difference: SymptomDifference) {
  const [name, { build, baseline }] = clearestCases(difference)[0]!;
  const gains = build.map((count, i) => count - baseline[i]!);
  const best = gains.indexOf(Math.max(...gains));
  return { name, attempt: difference.attempts[best]!, build: build[best]!, baseline: baseline[best]! };
}

/** Sorts the cases so that those in which the build was worse with the most seeds come first. */
function clearestCases({ cases, samples }: SymptomDifference): (readonly [string, SymptomSamples])[] {
  const lead = ({ build, baseline }: SymptomSamples) => sumOf(build.map((count, i) => Math.sign(count - baseline[i]!)));
  return cases
    .map((name, i) => [name, samples[i]!] as const)
    .sort(([, a], [, b]) => lead(b) - lead(a) || sumOf(a.baseline) - sumOf(b.baseline));
}

function listLines(title: string, items: readonly string[]): string[] {
  const more = items.length > changesShown ? [`and ${items.length - changesShown} more`] : [];
  return items.length === 0 ? [] : [title, ...[...items.slice(0, changesShown), ...more].map((item) => `- ${item}`)];
}
