// The parts of the page of measurements that are generated from the records in `matrix`.
import { isStock } from '../../model/known-issues/builds.ts';
import { countFailovers, type FailoverRecord, recordedFailovers } from '../../model/known-issues/failovers.ts';
import { allRecordedRuns } from '../../model/known-issues/recorded-results.ts';
import { recordedSearches } from '../../model/known-issues/searches.ts';
import { recordedSimulations } from '../../model/known-issues/simulations.ts';
import type { ScenarioHashes } from '../../suite/published/standing.ts';
import { buildSections, shownSuiteBuilds } from './build-results.ts';
import { comparedConfigurationsTable, comparedLossesTable, comparisonHardware } from './comparison-tables.ts';
import { failoverEventTables, failoverOutcomesTable, type PageLanguage } from './failover-summary.ts';
import { outagesHardware, outagesTable } from './outages-table.ts';
import { searchesTable, simulationsTable } from './search-tables.ts';
import { recordsByShownBuild } from './shown-builds.ts';
import { summaryTable } from './summary.ts';

export function measurementTables(hashes: ScenarioHashes, language: PageLanguage): Record<string, string> {
  const withHardware = (table: string, hardware: readonly (string | undefined)[]) => {
    const machines = [...new Set(hardware)].filter((machine) => machine !== undefined).join('; ');
    return `${table}\n\n${language === 'en' ? `Hardware: ${machines}.` : `硬件：${machines}。`}`;
  };
  const builds = shownSuiteBuilds(hashes, allRecordedRuns());
  const failovers = recordsByShownBuild(recordedFailovers()).flat();
  return {
    suite: withHardware(
      summaryTable(builds).join('\n'),
      builds.flatMap(({ runs }) => runs.map(({ hardware }) => hardware)),
    ),
    builds: buildSections(builds),
    failovers: withHardware(
      `${failoverOutcomesTable(failovers, language)}\n\n${partitionsList(failovers, language)}`,
      failovers.map(({ hardware }) => hardware),
    ),
    'failover events': failoverEventTables(failovers),
    'compared losses': withHardware(comparedLossesTable(), comparisonHardware()),
    'compared configurations': comparedConfigurationsTable(),
    outages: withHardware(outagesTable(language), outagesHardware()),
    searches: withHardware(
      searchesTable(recordedSearches()),
      recordsByShownBuild(recordedSearches())
        .flat()
        .map(({ hardware }) => hardware),
    ),
    simulations: simulationsTable(recordedSimulations()),
  };
}

/**
 * Returns a Markdown list of the message losses of stock two-replica clusters in network partitions. On 5.3.3, clusters
 * with typed topics are left out, because any failover loses those topics.
 */
function partitionsList(all: readonly FailoverRecord[], language: PageLanguage): string {
  const partitions = all
    .filter((failover) => isStock(failover) && failover.layout === 'pair' && failover.longLived !== undefined)
    .filter(({ failure }) => /disconnected|isolated/.test(failure))
    .filter(({ release, longLived }) => !(release === '5.3.3' && longLived!.hasTypedTopics));
  const items = Array.from(
    Map.groupBy(partitions, ({ release }) => release),
    ([release, ofRelease]) => {
      const { losing, total } = countFailovers(ofRelease);
      const lost = ofRelease.reduce((sum, failover) => sum + Number(failover.lost), 0).toLocaleString('en');
      if (language === 'zh')
        return losing === 0
          ? `- ${release}：${total} 次网络分区均未发现丢消息。`
          : `- ${release}：${total} 次网络分区中有 ${losing} 次丢消息，共 ${lost} 条。`;
      return losing === 0
        ? `- ${release} had no proven loss in ${total} partitions.`
        : `- ${release} lost messages in ${losing} of ${total} partitions, ${lost} in all.`;
    },
  );
  return items.join('\n');
}
