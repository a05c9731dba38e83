// The table of measured failovers in both READMEs.
import { markdownTable } from '../../base/text/table.ts';
import { byBuild, hasRules, isStock } from '../../model/known-issues/builds.ts';
import { countFailovers, dropsTypedTopics, type Failover } from '../../model/known-issues/failovers.ts';

const words = {
  en: {
    headings: [
      'Two replicas',
      'Failovers',
      'Lost messages or topics',
      'Left the replicas different',
      'Outcome unknown',
    ],
    patched: ' with our patches',
    typed: ', if a topic has a `message.type`',
  },
  zh: {
    headings: ['两个副本', '主备切换次数', '丢失消息或 Topic', '副本不一致', '结果未知'],
    patched: '（打上我们的补丁）',
    typed: '（有 Topic 设置了 `message.type`）',
  },
};

/** One row for the long-lived pairs of each build. Typed topics have their own row where they trigger a known issue. */
export function findingsTable(all: readonly Failover[], language: keyof typeof words = 'en'): string {
  const { headings, patched, typed } = words[language];
  const events = byBuild(all.filter((one) => one.layout === 'pair' && one.longLived && !hasRules(one))).flat();
  const nameOf = (one: Failover) =>
    one.release +
    (isStock(one) ? '' : patched) +
    (one.longLived!.hasTypedTopics && dropsTypedTopics(one.release) ? typed : '');
  const rows = Array.from(Map.groupBy(events, nameOf), ([name, own]) => {
    const { total, losing, diverging, unchecked } = countFailovers(own);
    return [name, total, losing, diverging, unchecked].map(String);
  });
  return markdownTable(headings, rows).join('\n');
}
