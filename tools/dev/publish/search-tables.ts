// The tables of `matrix/searches.ndjson` and `matrix/simulations.ndjson` on the page of measurements.
import { markdownTable } from '../../base/text/table.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { type RecordedSearch, sumSearches } from '../../model/known-issues/searches.ts';
import { countFailedClusters, type RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { recordsByShownBuild } from './shown-builds.ts';

export function searchesTable(all: readonly RecordedSearch[]): string {
  const rows = recordsByShownBuild(all).map((searches) => {
    const { checked, unchecked, losses, failed } = sumSearches(searches);
    const unexplained = losses.filter((loss) => loss.unexplained !== undefined);
    return [buildName(searches[0]!), checked, unchecked, losses.length, unexplained.length, failed].map(String);
  });
  const headings = [
    'Real processes',
    'Checked faults',
    'Unchecked faults',
    'Losses',
    'Of those, not fully explained',
    'Other failed checks',
  ];
  return markdownTable(headings, rows).join('\n');
}

const outcomes = {
  lost: 'Protected loss',
  allowed: 'Allowed loss',
  diverged: 'Diverged',
  unrecovered: 'Not recovered',
  unknown: 'No verdict',
} as const;

export function simulationsTable(all: readonly RecordedSimulation[]): string {
  const rows = recordsByShownBuild(all)
    .flat()
    .map((build) =>
      [
        buildName(build),
        `${build.mode === undefined ? 'ordinary' : `single, ${build.mode}`}${build.hasTypedTopics ? ', typed topics' : ''}`,
        build.seeds.join(),
        build.clusters,
        ...(Object.keys(outcomes) as (keyof typeof outcomes)[]).map((key) =>
          countFailedClusters(build, (failure) => failure.outcomes.includes(key)),
        ),
        countFailedClusters(build, ({ unexplained }) => unexplained),
      ].map(String),
    );
  const headings = ['Simulated', 'Faults', 'Seed', 'Clusters', ...Object.values(outcomes), 'Unexplained'];
  return markdownTable(headings, rows).join('\n');
}
