import { countWithNoun } from '../../../base/text/units.ts';
import type { PublishedChange, RunReport, ScenarioResult } from '../types.ts';
import { isSmallEnoughToNarrate } from './narrative.ts';

/** How a run differs from its baseline. */
export interface PublishedComparison {
  /** A sentence such as `Compared with the published results of 5.5.1: 1 new failure, 2 fixed, 300 unchanged.` */
  readonly summary: string;
  /** The scenarios whose result changed, the new failures first. */
  readonly groups: readonly { readonly title: string; readonly scenarios: readonly ScenarioResult[] }[];
}

const titles: Readonly<Partial<Record<PublishedChange, string>>> = {
  'new-failure': 'New failures',
  'larger-loss': 'Lost over three times as many messages',
  fixed: 'Fixed',
  'passed-this-time': 'Passed this time, but the earlier failure depends on timing',
};

/**
 * Summarizes how a run differs from its baseline. Returns null if no scenario was compared. Also returns null for a
 * small run that requested no comparison, if everything passed and nothing was fixed.
 */
export function publishedComparison(
  report: Pick<RunReport, 'scenarios' | 'table' | 'failOn'>,
): PublishedComparison | null {
  const { scenarios, failOn } = report;
  const baseline = scenarios.find(({ published }) => published !== undefined)?.published;
  if (baseline === undefined) return null;
  const hasNews = scenarios.some(({ published, verdict }) => verdict !== 'pass' || published?.change === 'fixed');
  if (isSmallEnoughToNarrate(report) && failOn === undefined && baseline.run === undefined && !hasNews) return null;
  const name = baseline.run === undefined ? `the published results of ${baseline.release}` : `the run ${baseline.run}`;
  const withChange = (change: string) => scenarios.filter(({ published }) => published?.change === change);
  const ifAny = (change: PublishedChange, words: string) =>
    withChange(change).length === 0 ? [] : [`${withChange(change).length} ${words}`];
  const counts = [
    countWithNoun(withChange('new-failure').length, 'new failure'),
    `${withChange('fixed').length} fixed`,
    `${withChange('unchanged').length} unchanged`,
    ...ifAny('larger-loss', 'with a larger loss'),
    ...ifAny('passed-this-time', 'passed this time'),
    ...ifAny('not-compared', 'not compared'),
  ];
  const groups = Object.entries(titles).map(([change, title]) => ({ title, scenarios: withChange(change) }));
  const lacking = scenarios.filter(
    ({ published }) => published?.run !== undefined && published.verdict === null,
  ).length;
  const remedy = ` The baseline lacks ${countWithNoun(lacking, 'scenario')} of this run. To record it again, run the same scenarios on its build (${baseline.release}) with --name <new name> and without --baseline and --fail-on, then pass --baseline <new name>.`;
  return {
    summary: `Compared with ${name}: ${counts.join(', ')}.${lacking === 0 ? '' : remedy}`,
    groups: groups.filter((group) => group.scenarios.length > 0),
  };
}
