// The order and wording of a runbook, shared by its HTML and Markdown formats.

import { conditionWaitMs } from './checks.ts';
import { distinct, type Instruction, type InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PrintedCheck, Runbook, RunbookStep } from './runbook.ts';
import {
  commandLine,
  diffLines,
  editCaption,
  folderHint,
  isNewFile,
  mqadminPrefixLength,
  settingsCommand,
} from './instruction-text.ts';
import { counted } from '../../../base/text/units.ts';
import { displayText } from './display-text.ts';
import { dryRunScope } from '../rehearsal/scope.ts';
import { outageSummary, outageText } from './outages.ts';
import { type TaskSection, taskTitles } from '../platforms/platform.ts';

export type RunbookBlock =
  | { readonly kind: 'heading'; readonly level: 2 | 3; readonly text: string }
  /** `label` is shown in bold before the text. */
  | {
      readonly kind: 'paragraph';
      readonly text: string;
      readonly label?: string;
      readonly tone?: 'verdict' | 'warning' | 'aside';
    }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  /** The lines are already printable. Each command is one line. */
  | {
      readonly kind: 'code';
      readonly language: 'sh' | 'diff' | 'text';
      readonly lines: readonly string[];
      /** The number of leading characters that many commands repeat, and that a format may play down. */
      readonly prefixLength?: number;
    }
  | { readonly kind: 'step'; readonly id: string; readonly title: string; readonly blocks: readonly RunbookBlock[] }
  /** The work on one host, shown with a checkbox. */
  | { readonly kind: 'task'; readonly id: string; readonly label: string; readonly blocks: readonly RunbookBlock[] }
  | {
      readonly kind: 'fold';
      readonly summary: string;
      readonly isRollback: boolean;
      readonly blocks: readonly RunbookBlock[];
    };

type Paragraph = Extract<RunbookBlock, { kind: 'paragraph' }>;

const heading = (level: 2 | 3, text: string): RunbookBlock => ({ kind: 'heading', level, text: displayText(text) });
const paragraph = (text: string, more: Pick<Paragraph, 'label' | 'tone'> = {}): RunbookBlock => ({
  kind: 'paragraph',
  text: displayText(text),
  ...more,
});
const list = (items: readonly string[]): RunbookBlock[] =>
  items.length === 0 ? [] : [{ kind: 'list', items: items.map(displayText) }];
const titled = (level: 2 | 3, title: string, blocks: readonly RunbookBlock[]) =>
  blocks.length === 0 ? [] : [heading(level, title), ...blocks];
const step = (id: string, title: string, blocks: readonly RunbookBlock[]): RunbookBlock => ({
  kind: 'step',
  id,
  title: displayText(title),
  blocks,
});

export function runbookLayoutOf(runbook: Runbook): RunbookBlock[] {
  return [
    ...titled(2, 'Verdict', verdict(runbook)),
    ...titled(2, 'Open decisions', list(runbook.decisions)),
    ...titled(2, 'Preparation, without downtime', [
      ...titled(3, 'Fix these files first, and restart their servers one at a time', list(runbook.fixFirst)),
      ...chores('P', runbook.preparation),
      ...titled(3, 'Notes', list(runbook.notes)),
    ]),
    ...titled(2, 'Maintenance window', maintenanceWindow(runbook)),
    ...titled(2, 'Verification', [
      ...chores('V', runbook.verification),
      ...titled(3, taskTitles.cleanup, tasks('cleanup', runbook.cleanup)),
    ]),
    ...titled(2, 'Rollback', rollback(runbook)),
  ];
}

function verdict({ scope, dangers, advice, result, ownServer, from, to, about, outages }: Runbook): RunbookBlock[] {
  const [answer, ...figures] = result;
  const releases =
    from === to ? `This runbook keeps the release, ${from}.` : `This runbook upgrades from ${from} to ${to}.`;
  return [
    ...(answer === undefined ? [dryRunScope] : scope).map((text) => paragraph(text)),
    ...dangers.map((text) => paragraph(text, { tone: 'warning' })),
    paragraph(`${releases} ${about}`),
    paragraph(outageSummary(outages), { tone: 'verdict' }),
    ...(advice === null ? [] : [paragraph(advice, { label: 'Release' })]),
    ...(ownServer === null
      ? []
      : [
          paragraph(ownServer.said),
          { kind: 'code', language: 'sh', lines: [displayText(ownServer.command)] } as const,
        ]),
    ...(answer === undefined ? [] : [paragraph(answer, { tone: 'verdict' }), ...list(figures)]),
    paragraph(
      'The steps below show the paths of the files that you rehearsed with. If you rehearsed with copies, edit the files that your servers really use.',
      { tone: 'aside' },
    ),
  ];
}

function chores(prefix: string, all: readonly TaskSection[]): RunbookBlock[] {
  return all.flatMap(({ title, hand }, i) => {
    const id = `${prefix}${i + 1}`;
    return hand.length === 0 ? [] : [step(id, `${id}. ${title}`, tasks(id, hand))];
  });
}

function tasks(id: string, hand: readonly Instruction[]): RunbookBlock[] {
  return hand.map(({ host, parts }, i) => ({
    kind: 'task',
    id: `${id}-${i + 1}`,
    label: host === null ? 'On your admin host' : `On ${displayText(host)}`,
    blocks: partBlocks(parts),
  }));
}

function partBlocks(parts: readonly InstructionPart[]): RunbookBlock[] {
  let hint: string | null = null;
  return parts.flatMap((part): RunbookBlock[] => {
    if (part.kind === 'text') return [paragraph(part.text)];
    if (part.kind === 'manual') return [paragraph(part.text, { label: 'By hand' })];
    if (part.kind === 'edit' || part.kind === 'settings') {
      const lines = diffLines(part);
      const language = part.kind === 'edit' && isNewFile(part) ? 'text' : 'diff';
      const edit = part.kind === 'settings' ? settingsCommand(part) : null;
      return [
        paragraph(editCaption(part)),
        ...(lines.length === 0 ? [] : [{ kind: 'code', language, lines } as const]),
        ...(edit === null ? [] : [paragraph('Or run:'), { kind: 'code', language: 'sh', lines: [edit] } as const]),
      ];
    }
    const before = hint;
    hint = folderHint(part);
    return [
      ...(hint === null || hint === before ? [] : [paragraph(hint)]),
      { kind: 'code', language: 'sh', lines: [commandLine(part)], prefixLength: mqadminPrefixLength(part) },
    ];
  });
}

function maintenanceWindow({ outages, hasOneGroup, steps }: Runbook): RunbookBlock[] {
  const others = hasOneGroup
    ? 'This is the only group, so the whole cluster refuses writes meanwhile.'
    : 'Meanwhile, producers send to the other groups, provided that those groups also have the topic.';
  const summary =
    outages.length === 0
      ? [paragraph('None of the steps below stops writes.')]
      : [...list(outages.map(outageText)), paragraph(others)];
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
  const firstIrreversible = steps.find(({ noReturn }) => noReturn !== null)?.number ?? Infinity;
  const blocks = steps.flatMap((own, i) => {
    const { number, stage, title, noReturn, harm, rehearsed } = own;
    const inner = [
      ...banner(stopping, number, (groups) => `Downtime begins: writes to ${groups} stop with this step.`),
      ...banner(dark, number, (groups) => `Reads from ${groups} stop with this step.`),
      ...(noReturn === null ? [] : [paragraph(noReturn, { label: 'No rollback from here on', tone: 'warning' })]),
      ...(harm === null ? [] : [paragraph(harm, { label: 'Data loss', tone: 'warning' })]),
      ...precondition(own.waitsFor ?? [], own.before),
      ...tasks(`step-${number}`, own.hand),
      ...expectation(own.after, number < firstIrreversible),
      ...banner(resuming, number, (groups) => `Downtime ends: ${groups} accepts writes again after this step.`),
      ...(rehearsed === null ? [] : [paragraph(rehearsed, { label: 'Rehearsed', tone: 'aside' })]),
    ];
    return [
      ...(stage === steps[i - 1]?.stage ? [] : [heading(3, stage)]),
      step(`step-${number}`, `Step ${number}. ${title}`, inner),
    ];
  });
  return [...summary, ...blocks];
}

function precondition(waitsFor: readonly string[], checks: readonly PrintedCheck[]): RunbookBlock[] {
  const texts = [...waitsFor, ...checks.map(({ expected }) => expected)];
  const commands = distinct(checks.flatMap((check) => check.commands));
  return [
    ...(texts.length === 0 ? [] : [paragraph(texts.join(' '), { label: 'Only if' })]),
    ...(commands.length === 0
      ? []
      : [{ kind: 'fold', summary: 'How to check this', isRollback: false, blocks: partBlocks(commands) } as const]),
  ];
}

function expectation(checks: readonly PrintedCheck[], canRollBack: boolean): RunbookBlock[] {
  if (checks.length === 0) return [];
  const byCommands = Map.groupBy(checks, ({ commands }) => JSON.stringify(commands));
  const remedies = [...new Set(checks.map(({ remedy }) => remedy))];
  const specific = remedies.filter((remedy) => !remedies.some((other) => other !== remedy && other.includes(remedy)));
  if (canRollBack && checks.some(({ isCauseUnknown }) => isCauseUnknown))
    specific.push('Roll back if you cannot fix the cause.');
  return [
    ...[...byCommands.values()].flatMap((same) =>
      [paragraph(same.map(({ expected }) => expected).join(' '), { label: 'Expect' })].concat(
        partBlocks(same[0]!.commands),
      ),
    ),
    paragraph(specific.join(' '), { label: `If not within ${counted(conditionWaitMs / 60_000, 'minute')}` }),
  ];
}

function rollback({ steps, backWarnings, beforeRollback }: Runbook): RunbookBlock[] {
  const reversible = steps.filter((own) => own.rollback.length > 0).reverse();
  if (reversible.length === 0) return [];
  const ends = steps.flatMap(({ number, noReturn }) => (noReturn === null ? [] : [number]));
  const end = ends.length === 0 ? '' : ` There is no rollback past step ${ends.join(', ')}.`;
  const warnings = backWarnings.map(({ instruction }) => instruction);
  const blocks = [
    paragraph(
      `The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.${end}`,
    ),
    ...titled(3, taskTitles['before rollback'], tasks('before-rollback', beforeRollback)),
    ...reversible.map(rollbackEntry),
  ];
  return [
    ...titled(3, 'A rollback can lose data', tasks('warning', warnings)),
    { kind: 'fold', summary: 'Open this only to roll back', isRollback: true, blocks },
  ];
}

function rollbackEntry(own: RunbookStep): RunbookBlock {
  const { number, rollbackTitle, rollbackDowntime: downtime, rollbackWaitsFor = [] } = own;
  const notice = (text: string | null) => (text === null ? [] : [paragraph(text, { tone: 'warning' })]);
  return step(`undo-${number}`, `${rollbackTitle} (undoes step ${number})`, [
    ...notice(downtime.begins),
    ...precondition(rollbackWaitsFor, own.rollbackBefore),
    ...tasks(`undo-${number}`, own.rollback),
    ...expectation(own.rollbackAfter, false),
    ...notice(downtime.ends),
  ]);
}
