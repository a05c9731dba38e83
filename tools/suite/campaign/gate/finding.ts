import { tableLines } from '../../../base/text/table.ts';
import { counted } from '../../../base/text/units.ts';
import type { Difference } from './compare.ts';
import { type Samples, sumOf } from './rank-test.ts';
import type { BuildRuns } from './build-runs.ts';

const casesShown = 5;

/** The clearest run of the first difference, after both builds' counts. */
export async function findingLines(
  [first, ...others]: readonly Difference[],
  build: BuildRuns,
  folder: string,
): Promise<string[]> {
  const { symptom, attempts } = first!;
  const [name, { build: own, baseline }] = clearestCases(first!)[0]!;
  const gains = own.map((count, i) => count - baseline[i]!);
  const attempt = attempts[gains.indexOf(Math.max(...gains))]!;
  const { resembles, untested } = build.observed(name, attempt)!;
  const further = [...new Set(others.map((one) => one.symptom))].filter((other) => other !== symptom);
  return [
    ...differenceLines(first!),
    ...(further.length === 0 ? [] : [`Also worse: ${further.join('; ')}.`]),
    ...(resembles.length === 0 ? [] : [`It resembles ${resembles.join(', ')}.`]),
    ...(untested === undefined ? [] : [untested]),
    '',
    ...(await build.show(name, attempt, folder)),
  ];
}

export function differenceLines(difference: Difference): string[] {
  const { symptom, cases, attempts, samples, chance } = difference;
  const total = (side: keyof Samples) => sumOf(samples.flatMap((one) => one[side]));
  const rows = clearestCases(difference)
    .slice(0, casesShown)
    .map(([name, { build, baseline }]) => [name, build.join(' '), baseline.join(' ')]);
  return [
    `${symptom}: ${total('build')} against the baseline's ${total('baseline')}, in ${counted(cases.length * attempts.length, 'run')} of each (p = ${chance.toPrecision(1)}).`,
    ...tableLines([['Case', 'This build, by seed', 'Baseline'], ...rows]),
  ];
}

/** Those first in which the build was worse with the most seeds. */
function clearestCases({ cases, samples }: Difference): (readonly [string, Samples])[] {
  const lead = ({ build, baseline }: Samples) => sumOf(build.map((count, i) => Math.sign(count - baseline[i]!)));
  return cases
    .map((name, i) => [name, samples[i]!] as const)
    .sort(([, a], [, b]) => lead(b) - lead(a) || sumOf(a.baseline) - sumOf(b.baseline));
}
