// The phrases with a number that the prose of the analysis and the READMEs may have, computed from the records.
import { isStock } from '../../model/known-issues/builds.ts';
import { countFailovers, recordedFailovers } from '../../model/known-issues/failovers.ts';
import { allRecordedRuns, recordedRuns } from '../../model/known-issues/recorded-results.ts';
import { headlineFigures } from './track-record-page.ts';
import { isOfGuide, statementSections } from '../../suite/report/statements/sections.ts';
import { dledgerResults, type PageLanguage } from './analysis-tables.ts';
import { type CurrentHashes, publishedBuilds, type ScenarioHashes } from '../../suite/published/standing.ts';
import { statementColumns } from './statement-columns.ts';

type Phrase = Readonly<Record<PageLanguage, string>>;

const sum = (counts: readonly unknown[]) => counts.map(Number).reduce((a, b) => a + b, 0);

export function provenPhrases({ apache }: CurrentHashes): Phrase[] {
  const { reproduced, selected } = headlineFigures();
  return [
    ...ofDledger(apache),
    ...ofFailovers(),
    ...ofStatements(apache),
    { en: `${reproduced} of ${selected} selected bugs`, zh: `${selected} 个中有 ${reproduced} 个` },
  ];
}

function ofDledger(hashes: ScenarioHashes): Phrase[] {
  const all = dledgerResults(allRecordedRuns(), hashes);
  const sizes = all
    .filter(({ loss }) => loss === 'yes')
    .map(({ losses = [] }) => sum(losses.map(({ count }) => count)));
  return [
    { en: `${sizes.length} of ${all.length} runs`, zh: `${all.length} 次运行中有 ${sizes.length} 次` },
    { en: `at most ${Math.max(...sizes)} messages`, zh: `最多丢 ${Math.max(...sizes)} 条` },
  ];
}

function ofFailovers(): Phrase[] {
  const silent = recordedFailovers().filter((one) => isStock(one) && /paused|disconnected|isolated/.test(one.failure));
  const partitions = silent.filter((one) => one.layout === 'pair' && one.longLived && one.failure !== 'master paused');
  const newer = partitions.filter(({ release }) => release === '5.5.1');
  const { losing, total } = countFailovers(newer);
  const lost = sum(newer.map((one) => one.lost)).toLocaleString('en');
  const older = countFailovers(partitions.filter((one) => one.release === '5.3.3' && !one.longLived!.hasTypedTopics));
  return [
    { en: `${losing} of ${total} partitions`, zh: `${total} 次分区中有 ${losing} 次` },
    { en: `${lost} messages in all`, zh: `共 ${lost} 条` },
    ...(older.losing > 0
      ? []
      : [{ en: `no proven loss in ${older.total} partitions`, zh: `${older.total} 次分区中均未` }]),
  ];
}

/** One for each stock release, since the pages give one figure for all of them. */
function ofStatements(hashes: ScenarioHashes): Phrase[] {
  const guide = statementSections()
    .filter(isOfGuide)
    .flatMap(({ statements }) => statements);
  return statementColumns(publishedBuilds(hashes, recordedRuns())).map(({ verdicts }) => {
    const { length } = guide.filter(({ id }) => verdicts.get(id)!.verdict === 'does not hold');
    return { en: `${length} of the guide's ${guide.length} statements`, zh: `${guide.length} 条陈述中有 ${length} 条` };
  });
}
