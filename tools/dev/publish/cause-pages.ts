// Generates one page for each known issue that has an analysis. A page is written so that it can be pasted into an
// upstream bug report.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { bytemanFixFile, bytemanFixIds } from '../../lab/targets/fixes.ts';
import { evidenceOf, evidenceText } from '../../model/known-issues/evidence.ts';
import { patchBaseRelease, type FixTrial, fixTrials, patchOutcomes } from '../../model/known-issues/fix-proofs.ts';
import { type KnownIssue, knownIssues, releaseRangeText } from '../../model/known-issues/known-issue.ts';
import { workaroundWithLinks } from './known-issues-page.ts';
import { patchesForIssues } from '../../model/known-issues/patches.ts';
import { allRecordedRuns } from '../../model/known-issues/recorded-results.ts';
import { lossTraces } from '../../model/known-issues/traces.ts';
import { type ProofOutcome, proofRunsOf } from '../../model/known-issues/track-record.ts';
import { referenceLink, upstreamStatus } from '../../model/known-issues/upstream.ts';

/** Returns the path and the text of each page. */
export function causePages(): [string, string][] {
  return knownIssues()
    .filter(({ analysis }) => analysis !== undefined)
    .map((issue) => [path.join(projectRoot, 'docs/causes', `${issue.id}.md`), causePage(issue)]);
}

function causePage(issue: KnownIssue): string {
  const { id, title, cause, analysis, proof } = issue;
  assert(analysis !== undefined && proof !== undefined, `${id} has an analysis, so it needs "proof"`);
  const trials = fixTrials(
    issue,
    allRecordedRuns().filter(({ patches }) => !patches?.includes(id)),
  );
  const stock = proofRunsOf(issue).flatMap(({ release, outcome }) => (release === patchBaseRelease ? outcome : []));
  const hiding = (proof.hiddenBy ?? []).map(
    (other) => `The command fixes [${other}](${other}.md), which would fail the scenario first. `,
  );
  const others = hiding.length === 0 ? '' : ` --fixes ${trials[0].fixes.join()}`;
  const paragraphs = [
    `# ${title.replace(/\.$/, '')}`,
    `*Generated from \`matrix/known-issues/${id}.yaml\`.*`,
    markdownTable(['', ''], factsOf(issue)).join('\n'),
    issue.upstream === undefined ? [] : `Others found this bug first: see ${referenceLink(issue)}.`,
    '## What happens',
    cause,
    analysis.history.map((event, i) => `${i + 1}. ${event}`).join('\n'),
    issue.note ?? [],
    '## Reproduce it',
    analysis.reproduction ?? [],
    shell([`npm run conformance -- ${proof.scenario} --target ${patchBaseRelease} --no-endings${others}`]),
    `${hiding.join('')}In [Switchlab](../../README.md), stock ${patchBaseRelease} ${outcomeCountText(stock, 'reproduced')}.`,
    fixSection(issue, trials[1]),
    '## For operators',
    workaroundWithLinks(issue) ?? 'No workaround is known.',
    traceOf(id),
  ];
  return `${paragraphs.flat().join('\n\n')}\n`;
}

const shell = (lines: readonly string[]) => ['```sh', ...lines, '```'].join('\n');

function factsOf(issue: KnownIssue): string[][] {
  const { affected, hits, breaks, source } = issue;
  const settings = Object.entries(hits.settings).map(([key, value]) => `\`${key}=${value}\``);
  const condition = settings.length === 0 ? '' : `, with ${settings.join(' and ')}`;
  return [
    ['Affects', `${releaseRangeText(affected)}${condition}; ${evidenceText(evidenceOf(issue))}`],
    ...(breaks === undefined ? [] : [['Breaks', `[${breaks.join(', ')}](../reference/statements.md)`]]),
    ['Code', source.map((place) => place.replace(/^(?:[a-z]+\.)+(\S+)/, '`$1`')).join('; ')],
    ['Upstream', upstreamStatus(issue)],
  ];
}

function traceOf(id: string): string {
  const trace = lossTraces().find(({ issue }) => issue === id);
  assert(trace !== undefined, `${id} has an analysis, so it needs an entry in matrix/signatures/evidence/traces.yaml`);
  return trace.steps.length === 0
    ? `\`explain\` has no trace for it. ${trace.text}`
    : `[\`explain\`](../diagnose.md#diagnose-a-problem-from-logs) looks for this trace:\n\n> ${trace.text}`;
}

/**
 * Describes how many runs had the wanted outcome, such as `passed 2 of 3 runs`. As in the track record, undecided runs
 * are left out of the total, but here they are mentioned separately.
 */
function outcomeCountText(outcomes: readonly ProofOutcome[], wanted: 'reproduced' | 'passed'): string {
  if (outcomes.length === 0) return 'has no recorded run';
  const { undecided = [], [wanted]: hits = [] } = Object.groupBy(outcomes, (outcome) => outcome);
  if (undecided.length === outcomes.length) return `left ${countWithNoun(undecided.length, 'run')} undecided`;
  const rest = undecided.length === 0 ? '' : `, and left ${undecided.length} undecided`;
  return `${wanted === 'passed' ? 'passed' : 'showed the bug in'} ${hits.length} of ${countWithNoun(outcomes.length - undecided.length, 'run')}${rest}`;
}

/**
 * Returns the page's section on the fix. It describes the issue's source patches or, if there are none, its Byteman
 * rules. The text for the rules comes from the comments in their file.
 */
function fixSection(issue: KnownIssue, withRules: FixTrial): string[] {
  const { id, analysis } = issue;
  const patches = patchesForIssues([id]);
  const rules = bytemanFixIds().includes(id) ? `[Byteman rules](../../matrix/fixes/${id}.btm)` : undefined;
  const limits = analysis?.fixLimits ?? [];
  const result = ({ outcomes, fixes }: FixTrial) =>
    `${outcomeCountText(outcomes, 'passed')} (\`--fixes ${fixes.join()}\`)`;
  const byBuild = Array.from(
    patchOutcomes(issue),
    ([series, outcomes]) => `${outcomeCountText(outcomes, 'passed')} on real processes of build ${series}`,
  );
  if (patches.length > 0)
    return [
      '## The patch',
      ...patches.map(({ number, file, invariant }) => `[Patch ${number}](../../${file}): **${invariant}**`),
      `\`sh matrix/fixes/patch.sh --series ${id}\` prints this unofficial patch ([limits](../patches.md#known-limits)), and \`--fixes patches\` tests it. ${byBuild.length === 0 ? 'It has no published run.' : `It ${byBuild.join(', and ')}.`}`,
      ...(rules === undefined ? [] : [`Other releases get ${rules}, for tests only.`]),
    ];
  if (rules === undefined) return ['## Why it is open', limits].flat();
  const comments = readFileSync(bytemanFixFile(id), 'utf8').match(/(?:^#.*\n)+/gm) ?? [];
  return [
    '## The fix',
    `${rules} demonstrate the cause, and are not for production. This fix ${result(withRules)}.`,
    comments.map((lines) => `- ${lines.replaceAll(/\s*^# /gm, ' ').trim()}`).join('\n'),
    limits,
  ].flat();
}
