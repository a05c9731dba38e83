// One page for each known issue that has a fix, written so that it can be pasted into an upstream report.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { fixFile, fixIds, ruleIds } from '../../lab/targets/fixes.ts';
import { evidenceOf, evidenceText } from '../../model/known-issues/evidence.ts';
import {
  fixedRelease,
  type FixTrial,
  fixTrials,
  isProven,
  patchTrial,
  proofRuns,
} from '../../model/known-issues/fix-proofs.ts';
import { type KnownIssue, knownIssues, rangeText, workaroundText } from '../../model/known-issues/known-issue.ts';
import { issueLink } from '../../model/known-issues/page.ts';
import { patchOf, type SourcePatch } from '../../model/known-issues/patches.ts';
import { allRecordedRuns } from '../../model/known-issues/recorded-results.ts';
import { lossTraces } from '../../model/known-issues/traces.ts';
import { pageUrl, referenceLink, upstreamStatus } from '../../model/known-issues/upstream.ts';
import { readRequirements } from '../report/scenarios/requirements.ts';

/** The text of each page, by file. */
export function causePages(): [string, string][] {
  const ids = fixIds();
  return knownIssues()
    .filter(({ id }) => ids.includes(id))
    .map((issue) => [path.join(projectRoot, 'docs/causes', `${issue.id}.md`), causePage(issue)]);
}

function causePage(issue: KnownIssue): string {
  const { id, title, cause, analysis, proof } = issue;
  assert(analysis !== undefined && proof !== undefined, `${id} has a fix, so it needs "analysis" and "proof"`);
  const [patch, hasRules] = [patchOf(id), ruleIds().includes(id)];
  const trials = fixTrials(
    issue,
    allRecordedRuns().filter(({ patches }) => !patches?.includes(id)),
  );
  const [without, withRules] = trials;
  const fixed: Record<string, FixTrial> = {
    ...(hasRules && { 'with the rules': withRules }),
    ...(patch && { 'with the patch, alone or in the series': patchTrial(issue) }),
  };
  const isComplete = Object.values(fixed).every((trial) => isProven([without, trial]));
  const command = ({ fixes }: FixTrial) =>
    `npm run conformance -- ${proof.scenario} --target ${fixedRelease} --no-endings${fixes.length === 0 ? '' : ` --fixes ${fixes.join()}`}`;
  const hiding = (proof.hiddenBy ?? []).map((other) => ` Both fix [${other}](${other}.md), which would fail it first.`);
  const paragraphs = [
    `# ${title.replace(/\.$/, '')}`,
    `*Generated from ${issueLink(id, 'the known issue')} and \`matrix/results\`.*`,
    markdownTable(['', ''], factsOf(issue)).join('\n'),
    issue.upstream === undefined
      ? []
      : `Others found this bug first: see ${referenceLink(issue)}. Switchlab reproduces it.`,
    '## What happens',
    cause,
    analysis.history.map((event, i) => `${i + 1}. ${event}`).join('\n'),
    issue.note ?? [],
    '## Reproduce it',
    analysis.reproduction ?? [],
    `In a checkout of [Switchlab](../../README.md), a test lab for RocketMQ, these commands run its scenario without and with the fix.${hiding.join('')}`,
    shell(trials.map(command)),
    resultsOf({ 'without a fix': without, ...fixed }),
    isComplete ? [] : `**The proof is incomplete:** it takes ${proofRuns} of ${proofRuns} runs in each row.`,
    patch === undefined ? [] : patchSection(issue, patch),
    hasRules ? rulesSection(issue) : [],
    '## Has it happened to you?',
    traceOf(id),
    '## What an operator can do',
    workaroundText(issue) ?? 'No workaround is known.',
  ];
  return `${paragraphs.flat().join('\n\n')}\n`;
}

const shell = (lines: readonly string[]) => ['```sh', ...lines, '```'].join('\n');

function factsOf(issue: KnownIssue): string[][] {
  const { affected, hits, breaks, source } = issue;
  const settings = Object.entries(hits.settings).map(([key, value]) => `\`${key}=${value}\``);
  const condition = settings.length === 0 ? '' : `, with ${settings.join(' and ')}`;
  const promise = readRequirements()
    .flatMap(({ requirements }) => requirements)
    .find(({ id }) => id === breaks?.[0]);
  const url = promise && pageUrl(promise.page);
  return [
    ['Affects', `${rangeText(affected)}${condition}; ${evidenceText(evidenceOf(issue))}`],
    [
      'Breaks',
      promise === undefined
        ? 'no explicit statement in the documentation of controller mode'
        : `${url ? `[the documented promise](${url})` : 'the documented promise'} that ${promise.text}`,
    ],
    ['Code', source.map((place) => place.replace(/^(?:[a-z]+\.)+(\S+)/, '`$1`')).join('; ')],
    ['Upstream', upstreamStatus(issue)],
  ];
}

function traceOf(id: string): string {
  const trace = lossTraces().find(({ issue }) => issue === id);
  assert(trace !== undefined, `${id} has a fix, so it needs an entry in matrix/signatures/evidence/traces.yaml`);
  return trace.steps.length === 0
    ? `\`explain\` has no trace for it. ${trace.text}`
    : `Run [\`explain\`](../explain.md) on all logs of the brokers. It looks for this trace:\n\n> ${trace.text}`;
}

function resultsOf(trials: Readonly<Record<string, FixTrial>>): string {
  const rows = Object.entries(trials).map(([name, { outcomes }]) =>
    [name].concat(
      ['reproduced', 'passed', 'failed', 'undecided'].map((kind) =>
        String(outcomes.filter((one) => one === kind).length),
      ),
    ),
  );
  return markdownTable(
    [`Runs of the scenario on ${fixedRelease}`, 'Reproduced', 'Passed', 'Other failure', 'No result'],
    rows,
  ).join('\n');
}

function patchSection({ id, analysis }: KnownIssue, { file, invariant, explanation }: SourcePatch): string[] {
  return [
    '## The patch',
    `**${invariant}** ${explanation}`,
    `[The patch](../../${file}) is part of a [series for ${fixedRelease}](../patches.md), which Apache has not reviewed. This prints it for \`git am\`:`,
    shell([`sh matrix/fixes/patch.sh --series ${id} > fix.mbox`]),
    ...(analysis?.patchLimits === undefined ? [] : ['### Limits of the patch', analysis.patchLimits]),
  ];
}

/** The comments of the rule file describe the rules. */
function rulesSection({ id, analysis }: KnownIssue): string[] {
  const comments = readFileSync(fixFile(id), 'utf8').match(/(?:^#.*\n)+/gm) ?? [];
  return [
    '## The rules',
    `[Byteman rules](../../matrix/fixes/${id}.btm) change a running release${patchOf(id) ? ' to which the patch does not apply' : ''}. They only demonstrate the cause in this scenario, and are not for production. With all such rules, ${fixedRelease} [still loses messages](../reference/apache-results.md#what-the-fixes-leave).`,
    comments.map((lines) => `- ${lines.replaceAll(/\s*^# /gm, ' ').trim()}`).join('\n'),
    ...(analysis?.fixLimits === undefined ? [] : ['### Limits of the rules', analysis.fixLimits]),
  ];
}
