import { t } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { commandsOf, hostsOf } from './instruction.ts';
import { completeSteps, type UpgradeProgress } from './progress.ts';

/**
 * Formats the history of an upgrade as Markdown: every step that was completed, even if it was undone later, and every
 * rollback.
 * @param verdict the result that `follow` prints
 */
export function upgradeRecordMarkdown(runbook: StepsFile, progress: UpgradeProgress, verdict: string): string {
  const { title, from, to, warnings } = runbook;
  const { events } = progress;
  return [
    `# ${title}`,
    '',
    t`From ${from ?? t`the old release`} to ${to ?? t`the new one`}. ${verdict}`,
    '',
    ...warnings.flatMap((warning) => [t`The runbook warned: ${warning}`, '']),
    t`| Step | Host | What | Commands in the runbook | At (UTC) | Took | In the rehearsal |`,
    '|---|---|---|---|---|---|---|',
    ...stepRows(runbook, progress),
    '',
    ...rollbackSection(progress),
    t`## Events`,
    '',
    ...(events.length === 0
      ? ['None.']
      : events.map(({ atMs, text }) => `- ${timeOf(atMs)} ${text.replaceAll(/\n\s*/g, ' ')}`)),
    '',
  ].join('\n');
}

/** One row for each time that a step was completed. */
function stepRows({ steps }: StepsFile, progress: UpgradeProgress): string[] {
  const { times, formerSteps = [] } = progress;
  const complete = completeSteps(progress);
  return steps.flatMap(({ number, hand, verb, servers, ms }) => {
    const timed = times
      .filter((time) => time.number === number)
      .map(({ typedMs, heldMs, offeredMs = typedMs }) => [timeOf(typedMs), secondsText(heldMs - offeredMs)]);
    const runs = timed.length === 0 && (complete.has(number) || formerSteps.includes(number)) ? [['', '']] : timed;
    return runs.map((took, i) => {
      const isInEffect = complete.has(number) && i === runs.length - 1;
      const what = `${verb} ${servers.join(', ')}${isInEffect ? '' : ` (${t`undone`})`}`;
      const rehearsed = ms === null ? '' : secondsText(ms);
      return row([String(number), hostsCell(hostsOf(hand)), what, commandsCell(commandsOf(hand)), ...took, rehearsed]);
    });
  });
}

function rollbackSection({ undone = [] }: UpgradeProgress): string[] {
  if (undone.length === 0) return [];
  return [
    `## ${t`Rollback`}`,
    '',
    t`| Entry | Host | Servers | Commands in the runbook | Done at (UTC) |`,
    '|---|---|---|---|---|',
    ...undone.map(({ title, hosts, servers, commands, atMs }) =>
      row([title, hostsCell(hosts), servers.join(', '), commandsCell(commands), timeOf(atMs)]),
    ),
    '',
  ];
}

const row = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
const hostsCell = (hosts: readonly (string | null)[]) => hosts.filter((host) => host !== null).join(', ');
const commandsCell = (commands: readonly string[]) => commands.map((command) => `\`${command}\``).join(', ');
const timeOf = (ms: number) => new Date(ms).toISOString().slice(0, 19).replace('T', ' ');
