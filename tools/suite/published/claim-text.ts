// Prints a `Claim`, one line for the patched build and one for the stock releases.
import { counted } from '../../base/text/units.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { type FailoverCounts, failoversPagePath, layouts } from '../../model/known-issues/failovers.ts';
import type { SearchTotals } from '../../model/known-issues/searches.ts';
import type { Claim } from './claim.ts';

/** Turns a path from the project's root into a link from the page. */
type Link = (file: string) => string;

const [searchesLink, causesLink] = ['searches', 'what-the-patches-leave'].map(
  (anchor) => `docs/reference/apache-results.md#${anchor}`,
) as [string, string];
const typedTopicsLink = 'matrix/known-issues/topics-with-attributes-vanish-from-slaves.yaml';
const kindsNamed = 3;

const commonKinds = ({ kinds }: SearchTotals) => kinds.slice(0, kindsNamed).map(([kind]) => `\`${kind}\``);
const settingsOf = (search: SearchTotals | null, and: string) =>
  (search?.settings ?? []).map((setting) => `\`${setting}\``).join(and);

const englishHarm = ({ diverging, stalling, unexplained }: FailoverCounts) => [
  diverging > 0 && `In-sync replicas diverged in ${diverging} more.`,
  stalling > 0 && `Writes did not resume in ${stalling}.`,
  unexplained > 0 && `A failure is unexplained in ${unexplained}.`,
];
const chineseHarm = ({ diverging, stalling, unexplained }: FailoverCounts) => [
  diverging > 0 && `另有 ${diverging} 次切换后同步副本之间不一致。`,
  stalling > 0 && `有 ${stalling} 次写入没有恢复。`,
  unexplained > 0 && `有 ${unexplained} 次出现原因不明的故障。`,
];

export function englishClaim(claim: Claim, link: Link = String): string {
  const { build, search, failovers, scenarios, remainingCauses, stockSearches, bestStock: best } = claim;
  const name = buildName(build);
  const settings = settingsOf(search, ' and ');
  const unknown = failovers.unchecked + scenarios.unknown;
  const patched = [
    search === null
      ? `No [search](${link(searchesLink)}) of ${name} is recorded, so nothing is claimed for that build.`
      : `In a [search](${link(searchesLink)})${settings && ` with ${settings}`}, ${name} ${search.lastRun === 0 ? 'ended with a failed check' : `lost no protected message in its last ${counted(search.lastRun, 'checked fault')}`}.`,
    search !== null &&
      `In all ${search.checked} (${counted(search.kinds.length, 'kind')}, most often ${commonKinds(search).join(', ')}), it had ${counted(search.losses.length, 'loss', 'losses')}; ${search.unchecked} more were inconclusive.`,
    search !== null &&
      search.suspected > 0 &&
      `In ${counted(search.suspected, 'check')}, something else failed or messages were missing, but no loss was proven.`,
    failovers.runs > 0 && `It lost messages or topics in ${failovers.losing} of ${failovers.runs} measured failovers.`,
    ...englishHarm(failovers),
    claim.unrecorded > 0 && `${claim.unrecorded} more failed a check of the routes, and are not recorded.`,
    scenarios.of > 0 && `It lost messages in ${scenarios.losing} of ${scenarios.of} scenarios.`,
    unknown > 0 && `Further failovers and scenarios whose messages could not be checked: ${unknown}.`,
    `[Known causes of data loss without a patch](${link(causesLink)}): ${remainingCauses}.`,
  ];
  const runs = stockSearches.map(
    ({ release, longestRun, checked }) => `${longestRun} of ${checked} faults on ${release}`,
  );
  const stock = [
    best !== null &&
      `Of the stock releases, ${best.release} did best in the [measured failovers](${link(failoversPagePath)}): with ${layouts[best.layout]}${best.dropsTypedTopics ? ' and no typed topics' : ''}, it lost messages or topics in ${best.losing} of ${best.runs}.`,
    ...(best === null
      ? []
      : [
          best.unchecked > 0 && `${best.unchecked} more could not be checked.`,
          ...englishHarm(best),
          'That does not make it safe.',
        ]),
    best?.dropsTypedTopics === true &&
      `One failover can [remove all its topics](${link(typedTopicsLink)}) if one topic has a message type, as a Proxy requires.`,
    runs.length > 0 &&
      `The longest run without a loss in a search was ${runs.join(', and ')}. Searches differ in faults and settings, and do not rank releases.`,
  ];
  return linesOf([patched, stock], ' ');
}

export function chineseClaim(claim: Claim): string {
  const { build, search, failovers, scenarios, remainingCauses, stockSearches, bestStock: best } = claim;
  const name = `打了补丁 ${build.series} 的 ${build.release}`;
  const settings = settingsOf(search, ' 和 ');
  const unknown = failovers.unchecked + scenarios.unknown;
  const patched = [
    search === null
      ? `${name} 还没有[故障搜索](${searchesLink})记录，因此对它不作任何结论。`
      : `在${settings && `设置了 ${settings} 的`}[故障搜索](${searchesLink})中，${name} ${search.lastRun === 0 ? '最后一次检查未通过' : `在最近连续 ${search.lastRun} 次经过检查的故障中没有丢失受保护的消息`}。`,
    search !== null &&
      `全部 ${search.checked} 次故障（${search.kinds.length} 种，最多的是 ${commonKinds(search).join('、')}）中有 ${search.losses.length} 次丢了消息，另有 ${search.unchecked} 次无法判定。`,
    search !== null &&
      search.suspected > 0 &&
      `有 ${search.suspected} 次检查发现其他故障或消息缺失，但不能确定丢了消息。`,
    failovers.runs > 0 && `它在 ${failovers.runs} 次实测的主备切换中有 ${failovers.losing} 次丢了消息或 Topic。`,
    ...chineseHarm(failovers),
    claim.unrecorded > 0 && `另有 ${claim.unrecorded} 次未通过路由检查，没有记录。`,
    scenarios.of > 0 && `它在 ${scenarios.of} 个测试场景中有 ${scenarios.losing} 个丢了消息。`,
    unknown > 0 && `另有 ${unknown} 次主备切换或测试场景的消息无法核对。`,
    `[尚无补丁的已知丢数据原因](${causesLink})有 ${remainingCauses} 个。`,
  ];
  const runs = stockSearches.map(
    ({ release, longestRun, checked }) => `${release} 为 ${longestRun} 次（共 ${checked} 次）`,
  );
  const stock = [
    best !== null &&
      `在官方版本的[主备切换实测](${failoversPagePath})中，${best.release} 表现最好：使用${best.layout === 'pair' ? '两' : '三'}个副本${best.dropsTypedTopics ? '且 Topic 不设消息类型' : ''}时，${best.runs} 次中有 ${best.losing} 次丢了消息或 Topic。`,
    ...(best === null
      ? []
      : [best.unchecked > 0 && `另有 ${best.unchecked} 次无法核对。`, ...chineseHarm(best), '这不代表它是安全的。']),
    best?.dropsTypedTopics === true &&
      `只要有一个 Topic 设置了消息类型（Proxy 要求如此），一次主备切换就可能[使所有 Topic 消失](${typedTopicsLink})。`,
    runs.length > 0 &&
      `故障搜索中最长的连续无丢失故障数：${runs.join('，')}。各次搜索的故障和配置不同，不能据此比较版本。`,
  ];
  return linesOf([patched, stock], '');
}

function linesOf(lines: readonly (readonly (string | false)[])[], space: string): string {
  return lines
    .map((sentences) => sentences.filter(Boolean).join(space))
    .filter(Boolean)
    .join('\n\n');
}
