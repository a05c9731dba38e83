// The order and wording of a runbook, shared by its HTML and Markdown formats.

import { t } from '../../../../base/text/language.ts';
import { distinctByJson } from '../../../../lab/upgrade/instructions/instruction.ts';
import { conditionWaitMs } from '../checks/checks.ts';
import type { Runbook } from '../runbook.ts';
import { chapterBlocks, list, paragraph, type RunbookBlock, step, withHeading } from './blocks.ts';
import { decisionBlocks } from '../decision.ts';
import { displayText } from './display-text.ts';
import { dryRunScope } from '../../rehearsal/result/scope.ts';
import { outageSummary, outageText, pauseSummary } from '../outages.ts';
import { type TaskSection, taskTitles } from '../../platforms/platform.ts';
import { upgradeStepBlocks, rollbackBlocks } from './step-blocks.ts';
import { definitionBlocks, shellFunctionsOf, withShellFunctions } from './shell-functions.ts';
import { taskBlocks } from './task-blocks.ts';
import { exposureSentences, remainingRareLossTexts } from '../../guarantees/exposure.ts';
import { procedureLine } from '../../rehearsal/result/answers.ts';

/** Lays out the whole runbook as a single page. The per-host runbooks use this layout. */
export function runbookLayoutOf(runbook: Runbook): RunbookBlock[] {
  return [...beforeWindow(runbook), ...windowLayoutOf(runbook, afterWindow(runbook))];
}

/**
 * Lays out the main page: what the operator reads and does before and after the maintenance window.
 * @param windowFile the file name of the page that has the steps of the maintenance window
 * @param rollbackFile where the entries of the rollback are
 */
export function mainLayoutOf(runbook: Runbook, windowFile: string, rollbackFile: string): RunbookBlock[] {
  if (!runbook.conclusion.hasWindow)
    return [...beforeWindow(runbook), ...chapterBlocks('verification', t`Verification`, findings(runbook))];
  const link: RunbookBlock = { kind: 'link', file: windowFile, text: t`The steps, their checks and their rollback` };
  const hasRollback = runbook.steps.some(({ rollback: hand }) => hand.length > 0);
  const back: RunbookBlock[] = hasRollback
    ? [{ kind: 'link', file: rollbackFile, text: t`The steps of the rollback` }]
    : [];
  return [
    ...beforeWindow(runbook),
    ...chapterBlocks('maintenance', t`Maintenance window`, [...downtime(runbook), link]),
    ...afterWindow(runbook),
    ...chapterBlocks('rollback', t`Rollback`, [...rollbackWarnings(runbook), ...back]),
  ];
}

/**
 * Lays out the page for the maintenance window: the steps, their checks and their rollback.
 * @param beforeRollback the blocks to place between the steps and their rollback
 */
export function windowLayoutOf(runbook: Runbook, beforeRollback: readonly RunbookBlock[]): RunbookBlock[] {
  const functions = shellFunctionsOf(runbook);
  const undo = withShellFunctions(rollback(runbook, functions.length > 0), functions);
  return [
    ...chapterBlocks('maintenance', t`Maintenance window`, [
      ...downtime(runbook),
      ...howToCheck(runbook),
      ...definitionBlocks(functions),
      ...withShellFunctions(upgradeStepBlocks(runbook), functions),
    ]),
    ...chapterBlocks('checks', t`If a check fails`, remedies(runbook)),
    ...beforeRollback,
    ...chapterBlocks('rollback', t`Rollback`, [...rollbackWarnings(runbook), ...undo]),
  ];
}

function beforeWindow(runbook: Runbook): RunbookBlock[] {
  return [
    ...(runbook.hosts?.length ? [{ kind: 'table', rows: runbook.hosts } as const] : []),
    { kind: 'table', rows: runbook.overview },
    ...chapterBlocks('verdict', t`Verdict`, verdict(runbook)),
    ...chapterBlocks('open', t`Open decisions`, list(runbook.decisions)),
    ...chapterBlocks('preparation', t`Preparation, without downtime`, [
      ...withHeading(t`Fix these files first, and restart their servers one at a time`, list(runbook.fixFirst)),
      ...chores('P', runbook.preparation),
      ...withHeading(t`Notes`, list(runbook.notes)),
    ]),
  ];
}

function afterWindow(runbook: Runbook): RunbookBlock[] {
  return chapterBlocks('verification', t`Verification`, [
    ...chores('V', runbook.verification),
    ...findings(runbook),
    ...withHeading(taskTitles().cleanup, taskBlocks('cleanup', runbook.cleanup)),
  ]);
}

function verdict(runbook: Runbook): RunbookBlock[] {
  const { conclusion, scope, dangers, risks, advice, result, ownServer, from, to, about } = runbook;
  const [answer, ...evidence] = runbook.summary ?? result;
  const releases =
    from === to ? t`This runbook keeps the release, ${from}.` : t`This runbook upgrades from ${from} to ${to}.`;
  return [
    paragraph(conclusion.text, { tone: 'verdict' }),
    ...list(conclusion.changes),
    ...(conclusion.hasWindow ? [] : [paragraph(t`This runbook has no maintenance window, and follow refuses it.`)]),
    paragraph(procedureLine(runbook.procedure, answer === undefined), { tone: 'verdict' }),
    ...(answer === undefined ? [dryRunScope()] : scope).map((text) => paragraph(text)),
    ...[...runbook.mistakes, ...dangers].map((text) => paragraph(text, { tone: 'warning' })),
    ...(answer === undefined ? [] : [paragraph(answer), ...list(evidence)]),
    ...decisionBlocks(runbook.decision),
    paragraph(t`What can the resulting cluster lose?`, { tone: 'verdict' }),
    ...list([...exposureSentences(runbook.exposure), ...runbook.trials]),
    ...risks.map((text) => paragraph(text)),
    paragraph(`${releases} ${about}`),

    ...(advice === null ? [] : [paragraph(advice, { label: t`Release` })]),
    ...(ownServer === null
      ? []
      : [
          paragraph(ownServer.said),
          { kind: 'code', language: 'sh', lines: [displayText(ownServer.command)] } as const,
        ]),
    paragraph(
      t`Paths are those of the files that you rehearsed with: edit the ones that your servers use. follow (docs/upgrade.md) gives each exact command, and checks each step.`,
      { tone: 'aside' },
    ),
  ];
}

function findings({ addedIssues, exposure, result, summary = result, trials }: Runbook): RunbookBlock[] {
  const blocks = [
    ...withHeading(t`Known issues that this upgrade adds`, list(addedIssues)),
    ...withHeading(t`Rare losses that remain after the upgrade`, list(remainingRareLossTexts(exposure))),
    ...withHeading(
      t`Figures of the rehearsal`,
      list(result.slice(1).filter((line) => ![...summary, ...trials].includes(line))),
    ),
  ];
  return blocks.length === 0
    ? []
    : [
        {
          kind: 'appendix',
          name: 'findings',
          summary: t`Known issues, their workarounds, and the figures of the rehearsal`,
          blocks,
        },
      ];
}

function chores(prefix: string, sections: readonly TaskSection[]): RunbookBlock[] {
  return sections.flatMap(({ title, hand }, i) => {
    const id = `${prefix}${i + 1}`;
    return hand.length === 0 ? [] : [step(id, `${id}. ${title}`, taskBlocks(id, hand))];
  });
}

/** The maximum number of outages that are listed individually. If there are more, they are summarized. */
const outagesListedMax = 4;

function downtime(runbook: Runbook): RunbookBlock[] {
  const { outages, hasOneGroup, stopsAllGroups } = runbook;
  const stops = outages.length > outagesListedMax ? [outageSummary(outages)] : outages.map(outageText);
  const texts = [...stops, ...pauseSummary(runbook)];
  if (texts.length === 0) return [paragraph(t`None of the steps below stops writes.`)];
  if (hasOneGroup)
    return [...list(texts), paragraph(t`This is the only group, so the whole cluster refuses writes meanwhile.`)];
  const others = stopsAllGroups
    ? t`These periods overlap, so for a while the whole cluster refuses writes.`
    : t`Meanwhile, producers send to the other groups, provided that those groups also have the topic.`;
  return [...list(texts), paragraph(others)];
}

function howToCheck({ steps }: Runbook): RunbookBlock[] {
  const end = steps.find(({ noReturn }) => noReturn !== null)?.number;
  const limit = end === undefined ? '' : t` There is no rollback past step ${end}.`;
  const wayOut = end === 1 ? '' : ` ${t`Roll back if you cannot fix the cause.`}${limit}`;
  return [
    paragraph(
      t`The command of a check prints PASS or FAIL. After FAIL, repeat it for up to ${conditionWaitMs / 60_000} minutes, and then see "If a check fails".${wayOut}`,
    ),
  ];
}

function remedies({ steps }: Runbook): RunbookBlock[] {
  const checks = steps.flatMap((entry) => [
    ...entry.before,
    ...entry.after,
    ...entry.rollbackBefore,
    ...entry.rollbackAfter,
    ...(entry.rollbackTasks ?? []).flatMap(({ before, after }) => before.concat(after)),
  ]);
  const byName = Map.groupBy(
    checks.filter(({ remedy }) => remedy !== ''),
    ({ name }) => name,
  );
  // The label quotes what the command prints, which is English in every language.
  return [...byName].map(([name, same]) =>
    paragraph(distinctByJson(same.map(({ remedy }) => remedy)).join(' '), { label: `"${name}"` }),
  );
}

function rollbackWarnings({ backWarnings }: Runbook): RunbookBlock[] {
  return withHeading(
    t`A rollback can lose data`,
    taskBlocks(
      'warning',
      backWarnings.map(({ instruction }) => instruction),
    ),
  );
}

function rollback(runbook: Runbook, hasFunctions: boolean): RunbookBlock[] {
  const entries = rollbackBlocks(runbook);
  if (entries.length === 0) return [];
  const ends = runbook.steps.flatMap(({ number, noReturn }) => (noReturn === null ? [] : [number]));
  const end = ends.length === 0 ? '' : t` There is no rollback past step ${ends.join(', ')}.`;
  const blocks = [
    paragraph(
      t`The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.${end}`,
    ),
    ...(hasFunctions
      ? [paragraph(t`In a new shell, first paste the block "In every new shell" of the maintenance window.`)]
      : []),
    ...withHeading(taskTitles()['before rollback'], taskBlocks('before-rollback', runbook.beforeRollback)),
    ...entries,
  ];
  return [{ kind: 'appendix', name: 'rollback', summary: t`Open this only to roll back`, blocks }];
}

/** Returns the link from the maintenance window's page back to the "Verification" chapter of the main page. */
export const verificationLink = (file: string): RunbookBlock => ({
  kind: 'link',
  file,
  text: t`After the last step: Verification`,
});
