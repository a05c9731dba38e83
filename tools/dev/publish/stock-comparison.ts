// Lists where the patched build did worse than its stock release. It counts no improvements, because a pass can be
// luck.
import { markdownTable } from '../../base/text/table.ts';
import { isResultOfRelease, type RecordedResult } from '../../model/known-issues/recorded-results.ts';
import { issueLink } from './known-issues-page.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import {
  hasFailed,
  isDecided,
  hasUnexplainedMissingMessages,
  type PublishedRelease,
} from '../../suite/published/standing.ts';
import { suiteScenariosForRelease } from './summary.ts';

/**
 * The size of a harm: a number of messages, Infinity if that number is unknown, or true for a harm that has no size.
 */
type Extent = number | true;
type Harm = readonly [name: string, extent: Extent];

function harmsOf(result: RecordedResult): Harm[] {
  const { verdict, loss, losses = [], issues = [], findings = [], allowed } = result;
  const states = {
    failure: hasFailed(result),
    'unexplained failure': verdict === 'fail',
    'proven loss': loss === 'yes',
    'missing messages': hasUnexplainedMissingMessages(result),
    'unchecked messages': loss === 'unknown',
  };
  const names = [
    ...Object.entries(states).flatMap(([name, applies]) => (applies ? name : [])),
    ...issues.map((id) => issueLink(id)),
    ...findings.map((finding) => `\`${finding}\``),
  ];
  const fate = loss === 'yes' ? 'lost' : 'missing';
  const parts: typeof losses = loss === 'yes' && losses.length === 0 ? [{ kind: 'message' }] : losses;
  const byKind = Array.from(
    Map.groupBy(parts, ({ kind, count }) => `${fate} (${kind}${count ? '' : ', not counted'})`),
    ([name, some]): Harm => [name, some.reduce((sum, { count = 0 }) => sum + count, 0) || Infinity],
  );
  return [
    ...names.map((name): Harm => [name, true]),
    ...byKind,
    ...(allowed ? [['allowed loss', allowed] as const] : []),
  ];
}

/** The largest extent of each harm in any of the results. */
const worstHarms = (results: readonly RecordedResult[]) =>
  new Map(results.flatMap(harmsOf).sort(([, a], [, b]) => Number(a) - Number(b)));

const cellOf = (extent?: Extent) => (extent === true || extent === Infinity ? 'yes' : String(extent ?? 'none'));

/**
 * Returns the page's text on where the patched build did worse than the stock release. Each kind of harm is compared
 * separately, so that an improvement in one kind cannot hide a regression in another.
 */
export function stockComparison(stock: PublishedRelease, patched: PublishedRelease): string {
  const pairs = suiteScenariosForRelease(patched.release)
    .map(({ id }) => ({
      id,
      before: stock.standings.get(id!)?.results ?? [],
      after: patched.standings.get(id!)?.results ?? [],
    }))
    .filter(({ after }) => after.every((result) => isResultOfRelease(patched.release, result)));
  const decided = pairs.filter(({ before, after }) => before.some(isDecided) && after.some(isDecided));
  const rows = pairs.flatMap(({ id, before, after }) => {
    const known = worstHarms(before);
    return [...worstHarms(after)]
      .filter(([name, extent]) => extent === Infinity || Number(extent) > Number(known.get(name) ?? 0))
      .map(([name, extent]) => [
        `\`${id}\``,
        name,
        before.some(isDecided) ? cellOf(known.get(name)) : 'untested',
        cellOf(extent),
      ]);
  });
  const scope = `${decided.length} of ${pairs.length} scenarios have a conclusive result on both stock ${stock.release} and ${buildName(patched.runs[0]!)}. The final restarts differ between runs, and
disconnect a master only on the patched build. Issues that the audit notes without failing a scenario are not compared.`;
  return rows.length === 0
    ? `${scope} No failure or loss exceeds the worst on stock.`
    : `${scope} These exceed the worst on stock, or were not tested there:\n\n${markdownTable(['Scenario', 'Harm', 'Stock', 'Patched'], rows).join('\n')}`;
}
