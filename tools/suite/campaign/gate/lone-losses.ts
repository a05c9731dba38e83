// Reports the runs in which only the tested build lost messages. New seeds may not reproduce such a loss, but the run's
// original seed does.
import { countWithNoun } from '../../../base/text/units.ts';
import type { BuildRuns } from './build-runs.ts';
import type { BuildAndBaseline } from './compare.ts';
import type { RunObservation } from './symptoms.ts';

/** The subfolder of a campaign's folder that holds the files for replaying these runs. */
export const lossFolder = 'losses';

/**
 * Returns a text for each run in which only the tested build lost messages, with the loss and the replay command.
 * @param folder where to write the files that the replays need
 */
export function buildOnlyLossLines({ build, baseline }: BuildAndBaseline<BuildRuns>, folder: string): string[] {
  return build.lossyRuns.flatMap(({ name, attempt, run }) => {
    const other = baseline.observed(name, attempt);
    const lost = other === undefined ? '' : buildOnlyLossText(run, other);
    return lost === '' ? [] : `- ${name}: ${lost}\n  ${build.replayOf(name, attempt, folder)}`;
  });
}

/** For each build, the number of runs in which only that build lost messages. */
export type LoneLossCounts = BuildAndBaseline<number>;

export function countLoneLosses({ build, baseline }: BuildAndBaseline<BuildRuns>): LoneLossCounts {
  const countOf = (runs: BuildRuns, others: BuildRuns) =>
    runs.lossyRuns.filter(({ name, attempt, run }) => {
      const other = others.observed(name, attempt);
      return other !== undefined && buildOnlyLossText(run, other) !== '';
    }).length;
  return { build: countOf(build, baseline), baseline: countOf(baseline, build) };
}

export function sumOfLoneLosses(all: readonly LoneLossCounts[]): LoneLossCounts {
  const sumOf = (side: keyof LoneLossCounts) => all.reduce((sum, counts) => sum + counts[side], 0);
  return { build: sumOf('build'), baseline: sumOf('baseline') };
}

/** A harmless change shifts the timing, which moves the losses of known issues to other runs on both builds alike. */
export const hasExcessLosses = ({ build, baseline }: LoneLossCounts): boolean => build > baseline;

export function loneLossSentences({ build, baseline }: LoneLossCounts): string[] {
  if (build === 0) return [];
  return [`Only this build lost messages in ${countWithNoun(build, 'run')}, and only the baseline in ${baseline}.`];
}

export function buildOnlyLossSection(lines: readonly string[]): string {
  return lines.length === 0
    ? ''
    : ['Runs in which only this build lost messages, each with its replay:', ...lines].join('\n');
}

/**
 * Runs the baseline with the case and seed of each run in which the build lost messages. For a rerun, that has not
 * happened yet unless the rerun showed the suspected symptom.
 */
export async function runLossyAttemptsOnBaseline({ build, baseline }: BuildAndBaseline<BuildRuns>): Promise<void> {
  await Promise.all(build.lossyRuns.map(({ name, attempt }) => baseline.observe([name], [attempt])));
}

/**
 * Describes the kinds of loss in the build's run that the baseline's run does not have. Returns an empty string if
 * there are none.
 */
function buildOnlyLossText({ lost = {}, resembles }: RunObservation, baseline: RunObservation): string {
  const lone = Object.entries(lost).filter(([check]) => baseline.lost?.[check] === undefined);
  const like = lone.length === 0 || resembles.length === 0 ? '' : ` (resembles ${resembles.join(', ')})`;
  return lone.map(([check, count]) => `${count} in ${check}`).join(', ') + like;
}
