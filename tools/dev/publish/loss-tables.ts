// The tables of failovers and of DLedger mode on the page of measurements, in both languages.
import { markdownTable } from '../../base/text/table.ts';
import { isStock } from '../../model/known-issues/builds.ts';
import {
  countFailovers,
  dropsTypedTopics,
  type Failover,
  hasCurrentFault,
} from '../../model/known-issues/failovers.ts';
import { fixedRelease, seriesDigest } from '../../model/known-issues/patches.ts';
import type { RecordedResult, RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios } from '../../suite/report/scenarios/scenario-ids.ts';
import { presentBuilds } from './shown-builds.ts';
import { isDecided, type ScenarioHashes } from '../../suite/published/standing.ts';

const dledgerRelease = '4.9.7';

const words = {
  en: {
    failovers: ['Two replicas', 'Failovers', 'Lost messages or topics', 'Replicas diverged', 'Outcome unknown'],
    patched: (series?: string) => ` with our patches ${series}`,
    unmeasured: 'not run',
    typed: ', if a topic has a `message.type`',
    dledger: [`DLedger mode on ${dledgerRelease}`, 'Runs', 'With loss', 'Of those, unexplained', 'Inconclusive'],
  },
  zh: {
    failovers: ['双副本', '主备切换次数', '丢失消息或 Topic', '副本不一致', '结果未知'],
    patched: (series?: string) => `（打上我们的补丁 ${series}）`,
    unmeasured: '未运行',
    typed: '（有 Topic 设置了 `message.type`）',
    dledger: [`${dledgerRelease} 的 DLedger 模式`, '运行次数', '丢消息的次数', '其中原因不明', '无结论'],
  },
};

export type PageLanguage = keyof typeof words;

const table = (headings: readonly string[], rows: readonly (readonly (number | string)[])[]) =>
  markdownTable(
    headings,
    rows.map((row) => row.map(String)),
  ).join('\n');
const isOfPair = (failover: Failover) =>
  failover.layout === 'pair' && failover.longLived !== undefined && hasCurrentFault(failover);
const losesTopics = ({ release, longLived }: Failover) => longLived!.hasTypedTopics && dropsTypedTopics(release);

/** One row for the long-lived pairs of each build. Today's patch series has a row even if it is not measured. */
export function findingsTable(all: readonly Failover[], language: PageLanguage = 'en'): string {
  const { failovers, patched, unmeasured } = words[language];
  const pairs = all.filter(isOfPair);
  const rowsOf = (events: readonly Failover[]) =>
    Array.from(byName(events, language), ([name, namedEvents]) => {
      const { total, losing, diverging, unchecked } = countFailovers(namedEvents);
      return [name, total, losing, diverging, unchecked];
    });
  const present = presentBuilds(pairs).flat();
  const isMeasured = present.some(({ series }) => series === seriesDigest());
  const pending = [fixedRelease + patched(seriesDigest()), unmeasured, '-', '-', '-'];
  return table(failovers, [...rowsOf(present), ...(isMeasured ? [] : [pending])]);
}

/**
 * The current results of scenarios with an old DLedger group. They start no new server, so the run's own build is
 * irrelevant.
 */
export function dledgerResults(runs: readonly RecordedRun[], hashes: ScenarioHashes): RecordedResult[] {
  const scenarios = builtInScenarios().filter(({ steps }) =>
    steps.some(({ text }) => text.includes('old brokers in a DLedger group')),
  );
  const old = runs.flatMap(({ results }) => results).filter(({ releases }) => releases?.join() === dledgerRelease);
  return scenarios.flatMap(({ id }) => old.filter(({ scenario, hash }) => scenario === id && hash === hashes.get(id)));
}

export function dledgerTable(results: readonly RecordedResult[], language: PageLanguage): string {
  const rows = Array.from(
    Map.groupBy(results, ({ scenario }) => scenario),
    ([id, scenarioResults]) => {
      const losing = scenarioResults.filter(({ loss }) => loss === 'yes');
      const unexplained = losing.filter(({ verdict }) => verdict !== 'deviates');
      return [
        `\`${id}\``,
        scenarioResults.length,
        losing.length,
        unexplained.length,
        scenarioResults.filter((result) => !isDecided(result)).length,
      ];
    },
  );
  return table(words[language].dledger, rows);
}

/** Typed topics get a name of their own where they trigger a known issue. */
function byName(events: readonly Failover[], language: PageLanguage): Map<string, Failover[]> {
  const { patched, typed } = words[language];
  const changesOf = (failover: Failover) => (isStock(failover) ? '' : patched(failover.series));
  return Map.groupBy(events, (event) => event.release + changesOf(event) + (losesTopics(event) ? typed : ''));
}
