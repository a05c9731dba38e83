// The part of the results page that shows `matrix/simulations.ndjson`.
import { markdownTable } from '../../base/text/table.ts';
import { countClusters, type RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { omittedRecords, presentBuilds, shownName } from './shown-builds.ts';

const outcomes = {
  lost: 'Protected loss',
  allowed: 'Allowed loss',
  diverged: 'Diverged',
  unrecovered: 'Not recovered',
  unknown: 'No verdict',
} as const;

export function simulationsSection(all: readonly RecordedSimulation[]): string {
  const rows = presentBuilds(all)
    .flat()
    .map((one) =>
      [
        shownName(one),
        `${one.mode === undefined ? 'ordinary' : `single, ${one.mode}`}${one.hasTypedTopics ? ', typed topics' : ''}`,
        one.seeds.join(),
        one.checks,
        one.longestRun,
        one.clusters,
        ...(Object.keys(outcomes) as (keyof typeof outcomes)[]).map((key) =>
          countClusters(one, (failure) => failure.outcomes.includes(key)),
        ),
        countClusters(one, ({ unexplained }) => unexplained),
      ].map(String),
    );
  const headings = [
    'Build',
    'Faults',
    'Seed',
    'Checks',
    'Most clean in a row',
    'Clusters',
    ...Object.values(outcomes),
    'Unexplained',
  ];
  return `## Simulations

A cluster counts under each outcome that it had. [Campaigns](../campaigns.md#sets-of-faults) has the commands, and \`matrix/simulations.ndjson\` the commits, the
stops of writes, and the seed and likely causes of each failure.

${markdownTable(headings, rows).join('\n')}${omittedLosses(all)}`;
}

/** A later series may still have the causes of these losses, so they stay on the page. */
function omittedLosses(all: readonly RecordedSimulation[]): string {
  const losses = omittedRecords(all).flatMap((one) => {
    const count = countClusters(one, (failure) => failure.outcomes.includes('lost'));
    return count === 0 ? [] : `${count} of ${one.clusters} clusters of ${one.series} (seed ${one.seeds.join()})`;
  });
  return losses.length === 0 ? '' : `\n\n**Earlier patch series lost protected messages** in ${losses.join(', ')}.`;
}
