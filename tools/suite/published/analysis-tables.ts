// The tables of the analysis and the READMEs, in both languages.
import { markdownTable } from '../../base/text/table.ts';
import { isStock, isSuperseded } from '../../model/known-issues/builds.ts';
import {
  countFailovers,
  dropsTypedTopics,
  type EventName,
  eventNames,
  type Failover,
  measuredEvents,
} from '../../model/known-issues/failovers.ts';
import {
  addClusters,
  comparedRuns,
  countClusters,
  hasAnyLoss,
  medianStopMs,
  type Mode,
  modes,
  type RecordedSimulation,
  stopSeconds,
} from '../../model/known-issues/simulations.ts';
import { fixedRelease } from '../../model/known-issues/patches.ts';
import type { RecordedResult, RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios } from '../report/scenarios/scenario-ids.ts';
import { longestStop } from './failover-tables.ts';
import { earlierBuilds, presentBuilds } from './shown-builds.ts';
import { isDecided, type ScenarioHashes } from './standing.ts';

const dledgerRelease = '4.9.7';

const words = {
  en: {
    failovers: ['Two replicas', 'Failovers', 'Lost messages or topics', 'Replicas diverged', 'Outcome unknown'],
    patched: ' with our patches',
    earlier: ' with an earlier series of our patches',
    unmeasured: 'not measured',
    typed: ', if a topic has a `message.type`',
    stops: 'Longest stop, in seconds',
    events: measuredEvents,
    dledger: [`DLedger mode on ${dledgerRelease}`, 'Runs', 'With loss', 'Of those, unexplained', 'Inconclusive'],
    modes: { 'fixed roles': 'Fixed roles', DLedger: 'DLedger', 'controller mode': 'Controller' } satisfies Record<
      Mode,
      string
    >,
    comparison: [
      'Simulated',
      'Clusters',
      'With loss',
      'Of those, without a power loss',
      'Other failures',
      'Master killed (s)',
      'Master cut off (s)',
      'Slave killed (s)',
    ],
  },
  zh: {
    failovers: ['两个副本', '主备切换次数', '丢失消息或 Topic', '副本不一致', '结果未知'],
    patched: '（打上我们的补丁）',
    earlier: '（打上较早一版补丁）',
    unmeasured: '未实测',
    typed: '（有 Topic 设置了 `message.type`）',
    stops: '最长停写时间（秒）',
    events: {
      'master killed': '进程被杀',
      'master paused': '进程暂停',
      'master disconnected': '网络断开',
      'site east isolated, master in east': '机房隔离',
      'planned switch': '计划内切换',
      'master loses power': '断电',
      'rolling restart': '滚动重启',
    } satisfies Record<EventName, string>,
    dledger: [`${dledgerRelease} 的 DLedger 模式`, '运行次数', '丢消息的次数', '其中原因不明', '无结论'],
    modes: { 'fixed roles': '固定角色', DLedger: 'DLedger', 'controller mode': 'Controller' },
    comparison: [
      '模拟',
      '集群数',
      '丢消息',
      '其中未经断电',
      '其他故障',
      'Master 被杀（秒）',
      'Master 断网（秒）',
      'Slave 被杀（秒）',
    ],
  },
};

export type PageLanguage = keyof typeof words;

const table = (headings: readonly string[], rows: readonly (readonly (number | string)[])[]) =>
  markdownTable(
    headings,
    rows.map((row) => row.map(String)),
  ).join('\n');
const isOfPair = ({ layout, longLived }: Failover) => layout === 'pair' && longLived !== undefined;
const losesTopics = ({ release, longLived }: Failover) => longLived!.hasTypedTopics && dropsTypedTopics(release);

/** One row for the long-lived pairs of each build. Until today's patch series is measured, the last measured one follows it. */
export function findingsTable(all: readonly Failover[], language: PageLanguage = 'en'): string {
  const { failovers, patched, unmeasured } = words[language];
  const pairs = all.filter(isOfPair);
  const rowsOf = (events: readonly Failover[]) =>
    Array.from(byName(events, language), ([name, own]) => {
      const { total, losing, diverging, unchecked } = countFailovers(own);
      return [name, total, losing, diverging, unchecked];
    });
  const present = presentBuilds(pairs).flat();
  const pending = [[fixedRelease + patched, unmeasured, '-', '-', '-'], ...rowsOf(earlierBuilds(pairs)[0] ?? [])];
  return table(failovers, [...rowsOf(present), ...(present.every(isStock) ? pending : [])]);
}

/** The longest stop of writes after each event, for the pairs that keep their topics. */
export function stopsTable(all: readonly Failover[], language: PageLanguage): string {
  const { stops, events } = words[language];
  const builds = byName(presentBuilds(all.filter((one) => isOfPair(one) && !losesTopics(one))).flat(), language);
  const cell = (own: readonly Failover[]) => (countFailovers(own).stalling > 0 ? '∞' : String(longestStop(own)));
  const cellsOf = (name: EventName) =>
    Array.from(builds.values(), (own) => cell(own.filter(({ failure }) => failure === name)));
  return table(
    [stops, ...builds.keys()],
    eventNames.map((name) => [events[name]].concat(cellsOf(name))),
  );
}

/** What single faults did to each mode in simulation, and the median stops of writes. */
export function modesTable(all: readonly RecordedSimulation[], language: PageLanguage): string {
  const { comparison, modes: names, patched, typed } = words[language];
  const present = presentBuilds(
    all.toSorted((a, b) => Number(a.hasTypedTopics === true) - Number(b.hasTypedTopics === true)),
  ).flat();
  const rowOf = (runs: readonly RecordedSimulation[]) => {
    const [one, sum] = [runs[0]!, addClusters(runs)];
    return [
      `${names[one.mode!]}, ${one.release}${isStock(one) ? '' : patched}${one.hasTypedTopics ? typed : ''}`,
      sum.clusters,
      countClusters(sum, hasAnyLoss),
      countClusters(sum, (failure) => hasAnyLoss(failure) && !failure.hadPowerLoss),
      countClusters(sum, (failure) => !hasAnyLoss(failure)),
      ...['master killed', 'master disconnected', 'slave killed'].map((round) =>
        stopSeconds(medianStopMs(runs, round)),
      ),
    ];
  };
  return table(
    comparison,
    modes.flatMap((mode) => comparedRuns(present.filter((one) => one.mode === mode))).map(rowOf),
  );
}

/** The current results of scenarios with an old DLedger group. They start no new server, so the run's own build is irrelevant. */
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
    ([id, own]) => {
      const losing = own.filter(({ loss }) => loss === 'yes');
      const unexplained = losing.filter(({ verdict }) => verdict !== 'deviates');
      return [`\`${id}\``, own.length, losing.length, unexplained.length, own.filter((one) => !isDecided(one)).length];
    },
  );
  return table(words[language].dledger, rows);
}

/** Typed topics get a name of their own where they trigger a known issue. */
function byName(events: readonly Failover[], language: PageLanguage): Map<string, Failover[]> {
  const { patched, earlier, typed } = words[language];
  const changesOf = (one: Failover) => (isStock(one) ? '' : isSuperseded(one) ? earlier : patched);
  return Map.groupBy(events, (one) => one.release + changesOf(one) + (losesTopics(one) ? typed : ''));
}
