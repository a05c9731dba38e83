// The tables of failovers on the page of measurements. The totals exist in both languages.
import { markdownTable } from '../../base/text/table.ts';
import { buildName, isStock } from '../../model/known-issues/builds.ts';
import {
  countFailovers,
  dropsTypedTopics,
  type FailoverRecord,
  hasCurrentFault,
  measuredLayouts,
} from '../../model/known-issues/failovers.ts';
import { failoversByEventTable } from '../../suite/published/failover-tables.ts';
import { recordsByShownBuild } from './shown-builds.ts';

const words = {
  en: {
    failovers: ['Two replicas', 'Failovers', 'Lost messages or topics', 'Replicas diverged', 'Outcome unknown'],
    patched: (series?: string) => ` with our patches ${series}`,
    typed: ', if a topic has a `message.type`',
  },
  zh: {
    failovers: ['双副本', '主备切换次数', '丢失消息或 Topic', '副本不一致', '结果未知'],
    patched: (series?: string) => `（打上我们的补丁 ${series}）`,
    typed: '（有 Topic 设置了 `message.type`）',
  },
};

export type PageLanguage = keyof typeof words;

const isShown = (failover: FailoverRecord) => failover.longLived !== undefined && hasCurrentFault(failover);
const losesTopics = ({ release, longLived }: FailoverRecord) => longLived!.hasTypedTopics && dropsTypedTopics(release);

/** Returns the table of failover outcomes on long-lived two-replica clusters, with one row for each build. */
export function failoverOutcomesTable(all: readonly FailoverRecord[], language: PageLanguage = 'en'): string {
  const pairs = recordsByShownBuild(all.filter((failover) => failover.layout === 'pair' && isShown(failover))).flat();
  const rows = Array.from(byName(pairs, language), ([name, events]) => {
    const { total, losing, diverging, unchecked } = countFailovers(events);
    return [name, total, losing, diverging, unchecked].map(String);
  });
  return markdownTable(words[language].failovers, rows).join('\n');
}

/** Returns a table of events for each build, layout and kind of topic that long-lived clusters were measured with. */
export function failoverEventTables(all: readonly FailoverRecord[]): string {
  const sorted = recordsByShownBuild(all.filter(isShown)).flatMap((ofBuild) =>
    Object.keys(measuredLayouts).flatMap((layout) => ofBuild.filter((failover) => failover.layout === layout)),
  );
  const sections = Array.from(Map.groupBy(sorted, configurationName), ([name, events]) => {
    const notes = new Set(events.flatMap(({ note }) => note ?? []));
    return [`**${name}**`, failoversByEventTable(events).join('\n'), ...notes];
  });
  return sections.flat().join('\n\n');
}

function configurationName(failover: FailoverRecord): string {
  const topics = failover.longLived!.hasTypedTopics ? 'typed topics' : 'no typed topics';
  return `${buildName(failover)}, ${measuredLayouts[failover.layout]}, ${topics}`;
}

/**
 * Groups failovers by the name of their table row, which is the build. Failovers with typed topics get a separate row
 * on releases where such topics trigger a known issue.
 */
function byName(events: readonly FailoverRecord[], language: PageLanguage): Map<string, FailoverRecord[]> {
  const { patched, typed } = words[language];
  const changesOf = (failover: FailoverRecord) => (isStock(failover) ? '' : patched(failover.series));
  return Map.groupBy(events, (event) => event.release + changesOf(event) + (losesTopics(event) ? typed : ''));
}
