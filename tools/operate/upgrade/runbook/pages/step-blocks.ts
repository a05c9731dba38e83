// Lays out the numbered steps and their rollback.
import { groupConsecutive } from '../../../../base/runs.ts';
import { t } from '../../../../base/text/language.ts';
import { distinctByJson } from '../../../../lab/upgrade/instructions/instruction.ts';
import { inTaskOrder } from '../../../../lab/upgrade/script/rollback-task.ts';
import { type RunbookEntry, groupStepsIntoEntries } from '../entries.ts';
import type { PrintedCheck, PrintedTask } from '../runbook-steps.ts';
import type { Runbook } from '../runbook.ts';
import { paragraph, type RunbookBlock, step, heading } from './blocks.ts';
import { taskBlocks, partBlocks } from './task-blocks.ts';

const notice = (text: string | null | false) => (text ? [paragraph(text, { tone: 'warning' })] : []);

export function upgradeStepBlocks(runbook: Runbook): RunbookBlock[] {
  const groupsAt = (moment: 'stops' | 'readsStop' | 'resumes') => {
    const byStep = Map.groupBy(runbook.outages, (outage) => outage[moment]);
    return (number: number) =>
      byStep
        .get(number)
        ?.map(({ group }) => group)
        .join(', ') ?? '';
  };
  const writesStopAt = groupsAt('stops');
  const readsStopAt = groupsAt('readsStop');
  const writesResumeAt = groupsAt('resumes');
  const allEntries = groupStepsIntoEntries(runbook);
  const undoLinks = undoLinksOf(allEntries, runbook);
  const layout = (entry: RunbookEntry): RunbookBlock => {
    const { number, lastNumber, title, noReturn, harm, rehearsed, pauses = [] } = entry;
    const writesStop = writesStopAt(number);
    const readsStop = readsStopAt(number);
    const writesResume = writesResumeAt(number);
    const numbered =
      number === lastNumber ? t`Step ${number}. ${title}` : t`Steps ${number} to ${lastNumber}. ${title}`;
    return step(`step-${number}`, numbered, [
      ...precondition(entry.waitsFor ?? [], entry.before),
      ...notice(writesStop && t`Downtime begins: writes to ${writesStop} stop with this step.`),
      ...notice(
        writesStop === '' &&
          pauses.length > 0 &&
          t`Writes to ${pauses.join(', ')} can pause, usually for less than a minute.`,
      ),
      ...notice(readsStop && t`Reads from ${readsStop} stop with this step.`),
      ...(noReturn === null ? [] : [paragraph(noReturn, { label: t`No rollback from here on`, tone: 'warning' })]),
      ...(harm === null ? [] : [paragraph(harm, { label: t`Data loss`, tone: 'warning' })]),
      ...taskBlocks(`step-${number}`, entry.hand),
      ...checkBlocks(t`Expect`, entry.after),
      ...notice(writesResume && t`Downtime ends: ${writesResume} accepts writes again after this step.`),
      ...(rehearsed === null
        ? []
        : [paragraph(rehearsed, { label: t`In the lab, which did not run these commands`, tone: 'aside' })]),
      ...undoLinks.get(entry)!,
    ]);
  };
  return byStage(allEntries).flatMap((entries) => [heading(entries[0]!.stage)].concat(entries.map(layout)));
}

/**
 * Returns each entry's link to the place where a rollback from that entry begins. That is the undo of an earlier entry
 * if it has none itself. From a point of no return on, there is no link.
 */
function undoLinksOf(entries: readonly RunbookEntry[], { beforeRollback }: Runbook): Map<RunbookEntry, RunbookBlock[]> {
  const links = new Map<RunbookEntry, RunbookBlock[]>();
  const text =
    beforeRollback.length > 0 ? t`Roll back from here, after "Before the first rollback"` : t`Roll back from here`;
  let link: RunbookBlock[] = [];
  for (const entry of entries) {
    if (entry.noReturn !== null) link = [];
    else if (entry.rollback.length > 0) link = [{ kind: 'jump', id: undoEntriesOf(entry)[0]!.id, text }];
    links.set(entry, link);
  }
  return links;
}

/** The entries that undo an entry, in order. A null task stands for the entry's own undo. */
function undoEntriesOf({ number, rollbackTasks = [] }: RunbookEntry): { id: string; task: PrintedTask | null }[] {
  return inTaskOrder(rollbackTasks, null).map((task, i) => ({
    id: task === null ? `undo-${number}` : `undo-${number}-task-${i + 1}`,
    task,
  }));
}

export function rollbackBlocks(runbook: Runbook): RunbookBlock[] {
  const reversible = groupStepsIntoEntries(runbook)
    .filter(({ rollback }) => rollback.length > 0)
    .reverse();
  const layout = (entry: RunbookEntry) =>
    undoEntriesOf(entry).map(({ id, task }) =>
      task === null ? rollbackEntry(entry) : taskEntry(id, entry.number, task),
    );
  return byStage(reversible).flatMap((entries) =>
    [heading(t`Undo: ${entries[0]!.stage}`)].concat(entries.flatMap(layout)),
  );
}

const byStage = (entries: readonly RunbookEntry[]) =>
  groupConsecutive(entries, ([first], { stage }) => first!.stage === stage);

function precondition(waitsFor: readonly string[], checks: readonly PrintedCheck[]): RunbookBlock[] {
  const label = t`Only if`;
  return [...(waitsFor.length === 0 ? [] : [paragraph(waitsFor.join(' '), { label })]), ...checkBlocks(label, checks)];
}

function checkBlocks(label: string, checks: readonly PrintedCheck[]): RunbookBlock[] {
  return distinctByJson(checks).flatMap(({ expected, host, commands }) => {
    const where = host === null || commands.length === 0 ? '' : t` Check on ${host}:`;
    return [paragraph(expected + where, { label })].concat(partBlocks(commands));
  });
}

function rollbackEntry(entry: RunbookEntry): RunbookBlock {
  const { number, lastNumber, rollbackTitle, rollbackDowntime: downtime, rollbackWaitsFor = [] } = entry;
  const title =
    number === lastNumber
      ? t`${rollbackTitle} (undoes step ${number})`
      : t`${rollbackTitle} (undoes steps ${number} to ${lastNumber})`;
  return step(`undo-${number}`, title, [
    ...precondition(rollbackWaitsFor, entry.rollbackBefore),
    ...notice(downtime.begins),
    ...taskBlocks(`undo-${number}`, entry.rollback),
    ...checkBlocks(t`Expect`, entry.rollbackAfter),
    ...notice(downtime.ends),
  ]);
}

function taskEntry(id: string, number: number, { title, notices, before, hand, after }: PrintedTask): RunbookBlock {
  return step(id, t`${title} (if you have started step ${number})`, [
    ...notices.flatMap(notice),
    ...precondition([], before),
    ...taskBlocks(id, hand),
    ...checkBlocks(t`Expect`, after),
  ]);
}
