// The part of the results page that shows `matrix/simulations.ndjson`.
import { markdownTable } from '../../base/text/table.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { countFailedClusters, type RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { recordsByShownBuild, withdrawnRecords } from './shown-builds.ts';

const outcomes = {
  lost: 'Protected loss',
  allowed: 'Allowed loss',
  diverged: 'Diverged',
  unrecovered: 'Not recovered',
  unknown: 'No verdict',
} as const;

export function simulationsSection(all: readonly RecordedSimulation[]): string {
  const rows = recordsByShownBuild(all)
    .flat()
    .map((build) =>
      [
        buildName(build),
        `${build.mode === undefined ? 'ordinary' : `single, ${build.mode}`}${build.hasTypedTopics ? ', typed topics' : ''}`,
        build.seeds.join(),
        build.checks,
        build.longestRun,
        build.clusters,
        ...(Object.keys(outcomes) as (keyof typeof outcomes)[]).map((key) =>
          countFailedClusters(build, (failure) => failure.outcomes.includes(key)),
        ),
        countFailedClusters(build, ({ unexplained }) => unexplained),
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

A cluster counts under each outcome that it had. [Campaigns](campaigns.md#sets-of-faults) has the commands, and \`matrix/simulations.ndjson\` the commits, the
stops of writes, and the seed and likely causes of each failure.

${markdownTable(headings, rows).join('\n')}${withdrawnLosses(all)}`;
}

/**
 * Returns a warning if a withdrawn patch series lost protected messages in simulations, because the current series may
 * have the same bugs.
 */
function withdrawnLosses(all: readonly RecordedSimulation[]): string {
  const hasLoss = (simulation: RecordedSimulation) =>
    countFailedClusters(simulation, (failure) => failure.outcomes.includes('lost')) > 0;
  return withdrawnRecords(all).some(hasLoss)
    ? '\n\n**Withdrawn patch series lost protected messages** in simulations, and the present series may have the same causes.'
    : '';
}
