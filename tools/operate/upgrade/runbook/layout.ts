// The order and wording of a runbook, shared by its HTML and Markdown formats.

import { t } from '../../../base/text/language.ts';
import { conditionWaitMs } from './checks.ts';
import { distinct } from '../../../lab/upgrade/instructions/instruction.ts';
import { type RunbookEntry, entriesOf } from './entries.ts';
import type { PrintedCheck, PrintedTask, Runbook } from './runbook.ts';
import { chapter, heading, list, paragraph, type RunbookBlock, step, titled } from './blocks.ts';
import { displayText } from './display-text.ts';
import { dryRunScope } from '../rehearsal/scope.ts';
import { outageSummary, outageText } from './outages.ts';
import { type TaskSection, taskTitles } from '../platforms/platform.ts';
import { partBlocks, taskBlocks } from './task-blocks.ts';
import { inTaskOrder } from '../../../lab/upgrade/rollback-task.ts';

export function runbookLayoutOf(runbook: Runbook): RunbookBlock[] {
  return [
    { kind: 'table', rows: runbook.overview },
    ...chapter('verdict', t`Verdict`, verdict(runbook)),
    ...chapter('open', t`Open decisions`, list(runbook.decisions)),
    ...chapter('preparation', t`Preparation, without downtime`, [
      ...titled(t`Fix these files first, and restart their servers one at a time`, list(runbook.fixFirst)),
      ...chores('P', runbook.preparation),
      ...titled(t`Notes`, list(runbook.notes)),
    ]),
    ...chapter('maintenance', t`Maintenance window`, maintenanceWindow(runbook)),
    ...chapter('verification', t`Verification`, [
      ...chores('V', runbook.verification),
      ...titled(t`Known issues that this upgrade adds`, list(runbook.addedIssues)),
      ...titled(taskTitles().cleanup, taskBlocks('cleanup', runbook.cleanup)),
    ]),
    ...chapter('rollback', t`Rollback`, rollback(runbook)),
  ];
}

function verdict(runbook: Runbook): RunbookBlock[] {
  const { conclusion, scope, dangers, risks, advice, result, ownServer, from, to, about, outages } = runbook;
  const [answer, ...figures] = result;
  const releases =
    from === to ? t`This runbook keeps the release, ${from}.` : t`This runbook upgrades from ${from} to ${to}.`;
  return [
    paragraph(conclusion.text, { tone: 'verdict' }),
    ...list(conclusion.changes),
    ...(answer === undefined ? [dryRunScope()] : scope).map((text) => paragraph(text)),
    ...[...runbook.mistakes, ...dangers].map((text) => paragraph(text, { tone: 'warning' })),
    ...risks.map((text) => paragraph(text)),
    paragraph(`${releases} ${about}`),
    paragraph(outageSummary(outages)),
    ...(advice === null ? [] : [paragraph(advice, { label: t`Release` })]),
    ...(ownServer === null
      ? []
      : [
          paragraph(ownServer.said),
          { kind: 'code', language: 'sh', lines: [displayText(ownServer.command)] } as const,
        ]),
    ...(answer === undefined ? [] : [paragraph(answer), ...list(figures)]),
    paragraph(
      t`The steps below show the paths of the files that you rehearsed with. If you rehearsed with copies, edit the files that your servers really use. The follow command can guide you through the steps and check each one: see docs/follow.md.`,
      { tone: 'aside' },
    ),
  ];
}

function chores(prefix: string, all: readonly TaskSection[]): RunbookBlock[] {
  return all.flatMap(({ title, hand }, i) => {
    const id = `${prefix}${i + 1}`;
    return hand.length === 0 ? [] : [step(id, `${id}. ${title}`, taskBlocks(id, hand))];
  });
}

function maintenanceWindow({ outages, hasOneGroup, steps }: Runbook): RunbookBlock[] {
  const others = hasOneGroup
    ? t`This is the only group, so the whole cluster refuses writes meanwhile.`
    : t`Meanwhile, producers send to the other groups, provided that those groups also have the topic.`;
  const summary = outages.length === 0 ? [] : [...list(outages.map(outageText)), paragraph(others)];
  const [stopping, dark, resuming] = (['stops', 'readsStop', 'resumes'] as const).map((key) =>
    Map.groupBy(outages, (outage) => outage[key]),
  );
  const banner = (at: typeof stopping, number: number, text: (groups: string) => string) =>
    at!.has(number)
      ? [
          paragraph(
            text(
              at!
                .get(number)!
                .map(({ group }) => group)
                .join(', '),
            ),
            { tone: 'warning' },
          ),
        ]
      : [];
  const entries = entriesOf({ steps, outages });
  const firstIrreversible = steps.find(({ noReturn }) => noReturn !== null)?.number ?? Infinity;
  const blocks = entries.flatMap((own, i) => {
    const { number, lastNumber, stage, title, noReturn, harm, rehearsed } = own;
    const inner = [
      ...precondition(own.waitsFor ?? [], own.before),
      ...banner(stopping, number, (groups) => t`Downtime begins: writes to ${groups} stop with this step.`),
      ...(stopping!.has(number) || !own.pauses?.length
        ? []
        : [paragraph(t`Writes to ${own.pauses.join(', ')} can pause for up to 30 s.`, { tone: 'warning' })]),
      ...banner(dark, number, (groups) => t`Reads from ${groups} stop with this step.`),
      ...(noReturn === null ? [] : [paragraph(noReturn, { label: t`No rollback from here on`, tone: 'warning' })]),
      ...(harm === null ? [] : [paragraph(harm, { label: t`Data loss`, tone: 'warning' })]),
      ...taskBlocks(`step-${number}`, own.hand),
      ...expectation(own.after, number < firstIrreversible),
      ...banner(resuming, number, (groups) => t`Downtime ends: ${groups} accepts writes again after this step.`),
      ...(rehearsed === null
        ? []
        : [paragraph(rehearsed, { label: t`In the lab, which did not run these commands`, tone: 'aside' })]),
    ];
    const numbered =
      number === lastNumber ? t`Step ${number}. ${title}` : t`Steps ${number} to ${lastNumber}. ${title}`;
    const entry = step(`step-${number}`, numbered, inner);
    return stage === entries[i - 1]?.stage ? entry : [heading(stage), entry];
  });
  return [...summary, ...blocks];
}

function precondition(waitsFor: readonly string[], checks: readonly PrintedCheck[]): RunbookBlock[] {
  const texts = [...waitsFor, ...checks.map(({ expected }) => expected)];
  const commands = distinct(checks.flatMap((check) => check.commands));
  return [...(texts.length === 0 ? [] : [paragraph(texts.join(' '), { label: t`Only if` })]), ...partBlocks(commands)];
}

function expectation(checks: readonly PrintedCheck[], canRollBack: boolean): RunbookBlock[] {
  if (checks.length === 0) return [];

  const remedies = [...new Set(checks.map(({ remedy }) => remedy))];
  const specific = remedies.filter((remedy) => !remedies.some((other) => other !== remedy && other.includes(remedy)));
  if (canRollBack && checks.some(({ isCauseUnknown }) => isCauseUnknown))
    specific.push(t`Roll back if you cannot fix the cause.`);
  return [
    paragraph(checks.map(({ expected }) => expected).join(' '), { label: t`Expect` }),
    ...partBlocks(distinct(checks.flatMap(({ commands }) => commands))),
    paragraph(specific.join(' '), { label: t`If not within ${conditionWaitMs / 60_000} minutes` }),
  ];
}

function rollback({ steps, outages, backWarnings, beforeRollback }: Runbook): RunbookBlock[] {
  const reversible = entriesOf({ steps, outages })
    .filter((own) => own.rollback.length > 0)
    .reverse();
  if (reversible.length === 0) return [];
  const ends = steps.flatMap(({ number, noReturn }) => (noReturn === null ? [] : [number]));
  const end = ends.length === 0 ? '' : t` There is no rollback past step ${ends.join(', ')}.`;
  const warnings = backWarnings.map(({ instruction }) => instruction);
  const blocks = [
    paragraph(
      t`The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.${end}`,
    ),
    ...titled(taskTitles()['before rollback'], taskBlocks('before-rollback', beforeRollback)),
    ...reversible.flatMap((own) =>
      inTaskOrder(own.rollbackTasks ?? [], null).map((task, i) =>
        task === null ? rollbackEntry(own) : taskEntry(`undo-${own.number}-task-${i + 1}`, own.number, task),
      ),
    ),
  ];
  return [
    ...titled(t`A rollback can lose data`, taskBlocks('warning', warnings)),
    { kind: 'rollback', summary: t`Open this only to roll back`, blocks },
  ];
}

function rollbackEntry(own: RunbookEntry): RunbookBlock {
  const { number, lastNumber, rollbackTitle, rollbackDowntime: downtime, rollbackWaitsFor = [] } = own;
  const notice = (text: string | null) => (text === null ? [] : [paragraph(text, { tone: 'warning' })]);
  const title =
    number === lastNumber
      ? t`${rollbackTitle} (undoes step ${number})`
      : t`${rollbackTitle} (undoes steps ${number} to ${lastNumber})`;
  return step(`undo-${number}`, title, [
    ...notice(downtime.begins),
    ...precondition(rollbackWaitsFor, own.rollbackBefore),
    ...taskBlocks(`undo-${number}`, own.rollback),
    ...expectation(own.rollbackAfter, false),
    ...notice(downtime.ends),
  ]);
}

function taskEntry(id: string, number: number, { title, notices, before, hand, after }: PrintedTask): RunbookBlock {
  return step(id, t`${title} (if you have started step ${number})`, [
    ...notices.map((text) => paragraph(text, { tone: 'warning' })),
    ...precondition([], before),
    ...taskBlocks(id, hand),
    ...expectation(after, false),
  ]);
}
