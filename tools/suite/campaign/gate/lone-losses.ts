// The runs in which only the build lost messages. New seeds may not repeat such a loss, but its own seed does.
import type { BuildRuns } from './build-runs.ts';
import type { Builds } from './compare.ts';
import type { Observation } from './symptoms.ts';

/** Within a campaign's folder. */
export const lossFolder = 'losses';

/**
 * A text for each such run, with the loss and its replay.
 * @param folder receives the files that the replays need
 */
export function loneLossLines({ build, baseline }: Builds<BuildRuns>, folder: string): string[] {
  return build.lossyRuns.flatMap(({ name, attempt, run }) => {
    const other = baseline.observed(name, attempt);
    const lost = other === undefined ? '' : loneLossText(run, other);
    return lost === '' ? [] : `- ${name}: ${lost}\n  ${build.replayOf(name, attempt, folder)}`;
  });
}

export function loneLossBlock(lines: readonly string[]): string {
  return lines.length === 0
    ? ''
    : ['Runs in which only this build lost messages, each with its replay:', ...lines].join('\n');
}

/** A rerun on the build has no counterpart yet, unless it showed the symptom of its suspect. */
export async function observeCounterparts({ build, baseline }: Builds<BuildRuns>): Promise<void> {
  await Promise.all(build.lossyRuns.map(({ name, attempt }) => baseline.observe([name], [attempt])));
}

/** The kinds of loss that the baseline's run does not have. Empty if there are none. */
function loneLossText({ lost = {}, resembles }: Observation, baseline: Observation): string {
  const lone = Object.entries(lost).filter(([check]) => baseline.lost?.[check] === undefined);
  const like = lone.length === 0 || resembles.length === 0 ? '' : ` (resembles ${resembles.join(', ')})`;
  return lone.map(([check, count]) => `${count} in ${check}`).join(', ') + like;
}
