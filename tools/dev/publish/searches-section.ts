// The part of the results page that shows `matrix/searches.ndjson`.
import { markdownTable } from '../../base/text/table.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { type RecordedSearch, sumSearches } from '../../model/known-issues/searches.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';
import { issueLink } from './known-issues-page.ts';
import { recordsByShownBuild } from './shown-builds.ts';

export function searchesSection(searches: readonly RecordedSearch[]): string {
  const builds = recordsByShownBuild(searches).map((build) => ({
    buildSearches: build,
    name: buildName(build[0]!),
    totals: sumSearches(build),
  }));
  if (builds.length === 0) return 'No [search](../campaigns.md) is recorded.';
  const figures = builds.map(
    ({ buildSearches, name, totals: { checked, losses, failed, diverged, allowed, unchecked, longestRun } }) =>
      [
        name,
        buildSearches.reduce((sum, search) => sum + search.minutes, 0),
        checked,
        losses.length,
        failed,
        diverged,
        unchecked,
        allowed,
        longestRun,
      ].map(String),
  );
  const details = builds.map(({ buildSearches, name, totals: { kinds, losses, settings } }) => {
    const causes = Map.groupBy(losses, ({ issues, unexplained }) =>
      issues
        .map((id) => issueLink(id))
        .concat(
          unexplained === undefined ? [] : `**unexplained** (${markdownText(unexplained.replaceAll('…', 'some'))})`,
        )
        .join(' and '),
    );
    const all = (field: (search: RecordedSearch) => readonly (number | string)[]) =>
      [...new Set(buildSearches.flatMap(field))].join(', ');
    const failures = Array.from(causes, ([cause, { length }]) => `${length} × ${cause}`).concat(
      buildSearches.flatMap(otherFailures),
    );
    const items = [
      `Faults: ${kinds.map(([kind, count]) => `${count} ${kind}`).join(', ')}`,
      ...(failures.length === 0 ? [] : [`Losses and failures: ${failures.join('; ')}`]),
      `Run with: ${settings.map((setting) => `\`${setting}\``).join(', ') || 'varying settings'}; seed ${all((search) => search.seeds)}; commit ${all((search) => search.commits)}; ${all((search) => [search.hardware])}`,
    ];
    return `### ${name}\n\n- ${items.join('\n- ')}`;
  });
  return `A [search](../campaigns.md) injects one fault after another, and checks the messages that the settings protect. Faults that share a check count
as one loss. An inconclusive check adds nothing to a run of faults without a loss, and ends the run if it failed or messages were missing. A search avoids the
triggers of bugs that it has seen, so these counts do not rank builds. Where the allowed losses are unknown, so is the outcome of
each power loss.

${markdownTable(['Build', 'Minutes', 'Checked faults', 'Losses', 'Other failed checks', 'Of those, replicas diverged', 'Unchecked faults', 'Messages lost as allowed', 'Longest run without a proven loss'], figures).join('\n')}

${details.join('\n\n')}`;
}

function otherFailures({ failures, note }: RecordedSearch): string[] {
  const described = failures.filter(({ diverged }) => diverged !== 'unknown');
  const checks = described.map(
    ({ failed, issues }) =>
      `failed: ${failed.join(', ')} (${issues.map((id) => issueLink(id)).join(', ') || '**unexplained**'})`,
  );
  return [...new Set(checks), ...(note === undefined ? [] : [markdownText(note)])];
}
