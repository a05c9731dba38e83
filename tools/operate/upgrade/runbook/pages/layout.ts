// The order and wording of a runbook, shared by its HTML and Markdown formats.

import { t } from '../../../../base/text/language.ts';
import { distinct } from '../../../../lab/upgrade/instructions/instruction.ts';
import { conditionWaitMs } from '../checks/checks.ts';
import type { Runbook } from '../runbook.ts';
import { chapter, list, paragraph, type RunbookBlock, step, titled } from './blocks.ts';
import { displayText } from './display-text.ts';
import { dryRunScope } from '../../rehearsal/result/scope.ts';
import { outageSummary, outageText, pauseSummary } from '../outages.ts';
import { type TaskSection, taskTitles } from '../../platforms/platform.ts';
import { forwardBlocks, rollbackBlocks } from './step-blocks.ts';
import { taskBlocks } from './task-blocks.ts';
import { exposureSentences } from '../../guarantees/exposure.ts';
import { procedureLine } from '../../rehearsal/result/answers.ts';

/** The whole runbook as one page, as each host gets it. */
export function runbookLayoutOf(runbook: Runbook): RunbookBlock[] {
  return [...beforeWindow(runbook), ...windowLayoutOf(runbook, afterWindow(runbook))];
}

/**
 * What the operator reads and does before and after the maintenance window.
 * @param windowFile the page that has the window
 */
export function mainLayoutOf(runbook: Runbook, windowFile: string): RunbookBlock[] {
  const link: RunbookBlock = { kind: 'link', file: windowFile, text: t`The steps, their checks and their rollback` };
  return [
    ...beforeWindow(runbook),
    ...chapter('maintenance', t`Maintenance window`, [...downtime(runbook), link]),
    ...afterWindow(runbook),
    ...chapter('rollback', t`Rollback`, rollbackWarnings(runbook)),
  ];
}

/** @param beforeRollback what comes between the steps and their rollback */
export function windowLayoutOf(runbook: Runbook, beforeRollback: readonly RunbookBlock[]): RunbookBlock[] {
  return [
    ...chapter('maintenance', t`Maintenance window`, [
      ...downtime(runbook),
      ...howToCheck(runbook),
      ...forwardBlocks(runbook),
    ]),
    ...chapter('checks', t`If a check fails`, remedies(runbook)),
    ...beforeRollback,
    ...chapter('rollback', t`Rollback`, [...rollbackWarnings(runbook), ...rollback(runbook)]),
  ];
}

function beforeWindow(runbook: Runbook): RunbookBlock[] {
  return [
    { kind: 'table', rows: runbook.overview },
    ...chapter('verdict', t`Verdict`, verdict(runbook)),
    ...chapter('open', t`Open decisions`, list(runbook.decisions)),
    ...chapter('preparation', t`Preparation, without downtime`, [
      ...titled(t`Fix these files first, and restart their servers one at a time`, list(runbook.fixFirst)),
      ...chores('P', runbook.preparation),
      ...titled(t`Notes`, list(runbook.notes)),
    ]),
  ];
}

function afterWindow(runbook: Runbook): RunbookBlock[] {
  return chapter('verification', t`Verification`, [
    ...chores('V', runbook.verification),
    ...findings(runbook),
    ...titled(taskTitles().cleanup, taskBlocks('cleanup', runbook.cleanup)),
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
    paragraph(procedureLine(runbook.procedure, answer === undefined), { tone: 'verdict' }),
    ...(answer === undefined ? [dryRunScope()] : scope).map((text) => paragraph(text)),
    ...[...runbook.mistakes, ...dangers].map((text) => paragraph(text, { tone: 'warning' })),
    ...(answer === undefined ? [] : [paragraph(answer), ...list(evidence)]),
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

function findings({ addedIssues, result, summary = result, trials }: Runbook): RunbookBlock[] {
  const blocks = [
    ...titled(t`Known issues that this upgrade adds`, list(addedIssues)),
    ...titled(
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

/** More outages than this are summed up. */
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
    paragraph(distinct(same.map(({ remedy }) => remedy)).join(' '), { label: `"${name}"` }),
  );
}

function rollbackWarnings({ backWarnings }: Runbook): RunbookBlock[] {
  return titled(
    t`A rollback can lose data`,
    taskBlocks(
      'warning',
      backWarnings.map(({ instruction }) => instruction),
    ),
  );
}

function rollback(runbook: Runbook): RunbookBlock[] {
  const entries = rollbackBlocks(runbook);
  if (entries.length === 0) return [];
  const ends = runbook.steps.flatMap(({ number, noReturn }) => (noReturn === null ? [] : [number]));
  const end = ends.length === 0 ? '' : t` There is no rollback past step ${ends.join(', ')}.`;
  const blocks = [
    paragraph(
      t`The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.${end}`,
    ),
    ...titled(taskTitles()['before rollback'], taskBlocks('before-rollback', runbook.beforeRollback)),
    ...entries,
  ];
  return [{ kind: 'appendix', name: 'rollback', summary: t`Open this only to roll back`, blocks }];
}

/** The link from the page of the window back to the rest. */
export const verificationLink = (file: string): RunbookBlock => ({
  kind: 'link',
  file,
  text: t`After the last step: Verification`,
});
