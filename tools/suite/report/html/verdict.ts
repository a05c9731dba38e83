import { reportTitle, targetDisplayNames } from '../text/report-name.ts';
import { replayRunCommand } from '../replay.ts';
import { type RunReport, type Verdict, verdicts } from '../types.ts';
import { runVerdict } from '../run-verdict.ts';
import { runRemarks } from '../verdict.ts';
import { badge, copyableCommand, factsList } from './text.ts';
import { durationText } from '../../../base/text/units.ts';
import { type Html, html } from '../../../base/text/html.ts';
import { countFalseStatements, runHeadline } from '../statements/summary.ts';
import { untestedAreasOfRun, shortRunRemarks } from '../text/run-scope.ts';

export function renderVerdict(report: RunReport): Html {
  const { profile, startedMs, table } = report;
  // A run with a table of failures leads with the table's summary, because passing scenarios say nothing about the
  // user's cluster.
  if (table !== undefined) {
    const [first = '', ...others] = table.summary;
    const rest = others.map((line) => html`<p class="rest">${line}</p>`);
    return html`<header class="top ${colorOf(report)}"><h1>${table.title}</h1><p class="verdict">${first}</p>${rest}${renderRun(report)}</header>`;
  }
  const count = (verdict: Verdict) => report.scenarios.filter((scenario) => scenario.verdict === verdict).length;
  const counts = verdicts.filter((verdict) => verdict === 'pass' || count(verdict) > 0);
  const chips = counts.map((verdict) => html`<li>${badge(verdict)} <b>${count(verdict)}</b></li>`);
  const rest = [...shortRunRemarks(report), `Not tested: ${untestedAreasOfRun(report).join('; ')}.`].join('\n');
  const remarks = runRemarks(report);
  const folded =
    remarks === ''
      ? ''
      : html`<details class="fold"><summary>What was checked, and what was left out</summary><p class="rest">${remarks}</p></details>`;
  const about = `${new Date(startedMs).toISOString().slice(0, 10)} · profile ${profile}`;
  return html`<header class="top ${colorOf(report)}"><h1>Conformance of ${reportTitle(report)}</h1><p class="verdict">${runHeadline(report)}</p><p class="rest">${rest}</p><ul class="chips">${chips}<li><small>${about}</small></li></ul>${folded}${renderRun(report)}</header>`;
}

/**
 * Returns the verdict whose colour the header gets. Expected failures and false statements do not fail a run, but such
 * a run must not look green.
 */
function colorOf(report: RunReport): Verdict {
  const { outcome, excused } = runVerdict(report);
  if (outcome !== 'passed') return outcome === 'failed' ? 'fail' : 'inconclusive';
  const isAffected = excused.length > 0 || report.table?.isHarmless === false || countFalseStatements(report) > 0;
  return isAffected ? 'deviates' : 'pass';
}

function renderRun(report: RunReport): Html {
  const { guest, roles, labDefect, profile, seed, shard, startedMs, durationMs, versions, run } = report;
  const named = (list: string) => targetDisplayNames(list, report.titles).join(', ');
  const facts: (readonly [string, string])[] = [
    ['tested', named(report.target)],
    ...Object.entries(roles ?? {}).map(([role, list]) => [role, named(list)] as const),
    ...(guest === null ? [] : [['second implementation', named(guest)] as const]),
    ...(labDefect === undefined ? [] : [['injected defect', labDefect] as const]),
    ...Object.entries(versions),
    ...(report.hardware === undefined ? [] : [['hardware', report.hardware] as const]),
    ['profile', profile],
    ['seed', String(seed)],
    ...(shard === null ? [] : [['shard', `${shard.index} of ${shard.of}; this page shows only this shard`] as const]),
    ['started', `${new Date(startedMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`],
    ['took', durationText(durationMs)],
    ['run', run],
  ];
  return html`<details class="about"><summary>About this run, and how to repeat it</summary>${factsList(facts)}<p class="again">Repeat the whole run: ${copyableCommand(replayRunCommand(report))}</p></details>`;
}
