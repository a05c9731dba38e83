// The order and wording of a runbook, shared by its HTML and Markdown formats.

import { t } from '../../../../base/text/language.ts';
import { distinct, type Instruction } from '../../../../lab/upgrade/instructions/instruction.ts';
import { conditionWaitMs } from '../checks/checks.ts';
import type { Runbook } from '../runbook.ts';
import { chapter, list, paragraph, type RunbookBlock, step, titled } from './blocks.ts';
import { displayText } from './display-text.ts';
import { dryRunScope } from '../../rehearsal/scope.ts';
import { outageSummary, outageText, pauseSummary } from '../outages.ts';
import { type TaskSection, taskTitles } from '../../platforms/platform.ts';
import { type ValueKinds, shapeOf, sharedProcedure } from './shared-procedure.ts';
import { forwardBlocks, rollbackBlocks } from './step-blocks.ts';
import { taskBlocks } from './task-blocks.ts';

export function runbookLayoutOf(runbook: Runbook): RunbookBlock[] {
  return [
    { kind: 'table', rows: runbook.overview },
    ...chapter('verdict', t`Verdict`, verdict(runbook)),
    ...chapter('open', t`Open decisions`, list(runbook.decisions)),
    ...chapter('preparation', t`Preparation, without downtime`, [
      ...titled(t`Fix these files first, and restart their servers one at a time`, list(runbook.fixFirst)),
      ...chores('P', runbook.preparation, runbook.valueKinds),
      ...titled(t`Notes`, list(runbook.notes)),
    ]),
    ...chapter('checks', t`Checks`, checks(runbook)),
    ...chapter('maintenance', t`Maintenance window`, maintenanceWindow(runbook)),
    ...chapter('verification', t`Verification`, [
      ...chores('V', runbook.verification, runbook.valueKinds),
      ...findings(runbook),
      ...titled(taskTitles().cleanup, sharedTasks('cleanup', runbook.cleanup, runbook.valueKinds)),
    ]),
    ...chapter('rollback', t`Rollback`, rollback(runbook)),
  ];
}

function verdict(runbook: Runbook): RunbookBlock[] {
  const { conclusion, scope, dangers, risks, advice, result, ownServer, from, to, about } = runbook;
  const [answer, ...evidence] = runbook.summary ?? result;
  const releases =
    from === to ? t`This runbook keeps the release, ${from}.` : t`This runbook upgrades from ${from} to ${to}.`;
  return [
    paragraph(conclusion.text, { tone: 'verdict' }),
    ...list(conclusion.changes),
    ...(answer === undefined ? [dryRunScope()] : scope).map((text) => paragraph(text)),
    ...[...runbook.mistakes, ...dangers].map((text) => paragraph(text, { tone: 'warning' })),
    ...risks.map((text) => paragraph(text)),
    paragraph(`${releases} ${about}`),

    ...(advice === null ? [] : [paragraph(advice, { label: t`Release` })]),
    ...(ownServer === null
      ? []
      : [
          paragraph(ownServer.said),
          { kind: 'code', language: 'sh', lines: [displayText(ownServer.command)] } as const,
        ]),
    ...(answer === undefined ? [] : [paragraph(answer), ...list(evidence)]),
    paragraph(
      t`Paths are those of the files that you rehearsed with: edit the ones that your servers use. follow (docs/follow.md) gives each exact command, and checks each step.`,
      { tone: 'aside' },
    ),
  ];
}

function findings({ addedIssues, result, summary = result }: Runbook): RunbookBlock[] {
  const blocks = [
    ...titled(t`Known issues that this upgrade adds`, list(addedIssues)),
    ...titled(t`Figures of the rehearsal`, list(result.filter((line) => !summary.includes(line)))),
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

/** More hosts than this share a task, with a table. */
const tasksApartMax = 4;

function chores(prefix: string, all: readonly TaskSection[], kinds: ValueKinds): RunbookBlock[] {
  return all.flatMap(({ title, hand }, i) => {
    const id = `${prefix}${i + 1}`;
    return hand.length === 0 ? [] : [step(id, `${id}. ${title}`, sharedTasks(id, hand, kinds))];
  });
}

function sharedTasks(id: string, hand: readonly Instruction[], kinds: ValueKinds): RunbookBlock[] {
  const tasks = hand.map((one, i) => ({ one, label: '', blocks: taskBlocks(`${id}-${i + 1}`, [one]) }));
  const alike = [...Map.groupBy(tasks, (task) => shapeOf(task, kinds)).values()];
  if (alike.every(({ length }) => length <= tasksApartMax)) return taskBlocks(id, hand);
  return alike.flatMap((same, n) => {
    const apart = taskBlocks(
      `${id}-kind-${n + 1}`,
      same.map(({ one }) => one),
    );
    const rows = same.map(({ blocks }, i) => ({ label: String(i + 1), blocks }));
    const isMerged =
      apart.length === 1 &&
      distinct(same.map(({ one }) => one.parts.filter(({ kind }) => kind === 'text' || kind === 'manual'))).length ===
        1;
    return (same.length > tasksApartMax && !isMerged && sharedProcedure(rows, kinds, t`Row`)) || apart;
  });
}

function maintenanceWindow(runbook: Runbook): RunbookBlock[] {
  const { outages, hasOneGroup } = runbook;
  const others = hasOneGroup
    ? t`This is the only group, so the whole cluster refuses writes meanwhile.`
    : t`Meanwhile, producers send to the other groups, provided that those groups also have the topic.`;
  const stops = outages.length > tasksApartMax ? [outageSummary(outages)] : outages.map(outageText);
  const texts = [...stops, ...pauseSummary(runbook)];
  return [
    ...(texts.length === 0
      ? [paragraph(t`None of the steps below stops writes.`)]
      : [...list(texts), paragraph(others)]),
    ...forwardBlocks(runbook),
  ];
}

/** Says once what each named check must show, and what to do otherwise. */
function checks({ steps }: Runbook): RunbookBlock[] {
  const all = steps.flatMap((own) =>
    [
      own.before,
      own.after,
      own.rollbackBefore,
      own.rollbackAfter,
      ...(own.rollbackTasks ?? []).flatMap(({ before, after }) => [before, after]),
    ].flat(),
  );
  const awaited = new Set(
    steps
      .flatMap((own) => [own.after, own.rollbackAfter, ...(own.rollbackTasks ?? []).map(({ after }) => after)].flat())
      .map(({ definition }) => definition?.name),
  );
  const definitions = distinct(all.flatMap(({ definition }) => definition ?? []));
  if (definitions.length === 0) return [];
  const end = steps.find(({ noReturn }) => noReturn !== null)?.number;
  const limit = end === undefined ? '' : t` There is no rollback past step ${end}.`;
  const wayOut = end === 1 ? '' : ` ${t`Roll back if you cannot fix the cause.`}${limit}`;
  return [
    paragraph(
      t`A step names its checks, and has their commands. Wait up to ${conditionWaitMs / 60_000} minutes for each.${wayOut}`,
    ),
    ...[...Map.groupBy(definitions, ({ name }) => name)].map(([name, variants]) => {
      const [expected, remedy] = (['expected', 'remedy'] as const).map((key) =>
        distinct(variants.map((one) => one[key])).join(' '),
      );
      return paragraph(awaited.has(name) ? t`${expected} If not: ${remedy}` : expected!, { label: name });
    }),
  ];
}

function rollback(runbook: Runbook): RunbookBlock[] {
  const { steps, backWarnings, beforeRollback, valueKinds } = runbook;
  const entries = rollbackBlocks(runbook);
  if (entries.length === 0) return [];
  const ends = steps.flatMap(({ number, noReturn }) => (noReturn === null ? [] : [number]));
  const end = ends.length === 0 ? '' : t` There is no rollback past step ${ends.join(', ')}.`;
  const warnings = backWarnings.map(({ instruction }) => instruction);
  const blocks = [
    paragraph(
      t`The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.${end}`,
    ),
    ...titled(taskTitles()['before rollback'], sharedTasks('before-rollback', beforeRollback, valueKinds)),
    ...entries,
  ];
  return [
    ...titled(t`A rollback can lose data`, sharedTasks('warning', warnings, valueKinds)),
    { kind: 'appendix', name: 'rollback', summary: t`Open this only to roll back`, blocks },
  ];
}
