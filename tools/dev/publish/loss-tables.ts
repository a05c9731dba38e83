// The tables of failovers and of DLedger mode on the page of measurements, in both languages.
import { markdownTable } from '../../base/text/table.ts';
import { isStock } from '../../model/known-issues/builds.ts';
import {
  countFailovers,
  dropsTypedTopics,
  type FailoverRecord,
  hasCurrentFault,
} from '../../model/known-issues/failovers.ts';
import { patchBaseRelease, seriesDigest } from '../../model/known-issues/patches.ts';
import type { RecordedResult, RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios } from '../../suite/report/scenarios/scenario-ids.ts';
import { recordsByShownBuild } from './shown-builds.ts';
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
const isOfPair = (failover: FailoverRecord) =>
  failover.layout === 'pair' && failover.longLived !== undefined && hasCurrentFault(failover);
const losesTopics = ({ release, longLived }: FailoverRecord) => longLived!.hasTypedTopics && dropsTypedTopics(release);

/**
 * Returns the table of failover outcomes on long-lived two-replica clusters, with one row for each build. The current
 * patch series gets a row even if it has not been measured.
 */
export function failoverOutcomesTable(all: readonly FailoverRecord[], language: PageLanguage = 'en'): string {
  const { failovers, patched, unmeasured } = words[language];
  const pairs = all.filter(isOfPair);
  const rowsOf = (events: readonly FailoverRecord[]) =>
    Array.from(byName(events, language), ([name, namedEvents]) => {
      const { total, losing, diverging, unchecked } = countFailovers(namedEvents);
      return [name, total, losing, diverging, unchecked];
    });
  const present = recordsByShownBuild(pairs).flat();
  const isMeasured = present.some(({ series }) => series === seriesDigest());
  const pending = [patchBaseRelease + patched(seriesDigest()), unmeasured, '-', '-', '-'];
  return table(failovers, [...rowsOf(present), ...(isMeasured ? [] : [pending])]);
}

/**
 * Returns the current results of the scenarios that use a DLedger group of the old release. These scenarios start no
 * server of the new release, so results from runs on any build count.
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

/**
 * Groups failovers by the name of their table row, which is the build. Failovers with typed topics get a separate row
 * on releases where such topics trigger a known issue.
 */
function byName(events: readonly FailoverRecord[], language: PageLanguage): Map<string, FailoverRecord[]> {
  const { patched, typed } = words[language];
  const changesOf = (failover: FailoverRecord) => (isStock(failover) ? '' : patched(failover.series));
  return Map.groupBy(events, (event) => event.release + changesOf(event) + (losesTopics(event) ? typed : ''));
}
