import { t } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { commandsOf, hostsOf } from './instruction.ts';
import type { UpgradeProgress } from './progress.ts';

export function upgradeRecordMarkdown(
  { title, from, to, steps, warnings = [] }: StepsFile,
  { done, position, times, events }: UpgradeProgress,
): string {
  const isComplete = (number: number) =>
    number <= done || position?.steps.some((step) => step.number === number && step.isComplete);
  const complete = steps.filter(({ number }) => isComplete(number));
  const rows = complete.map(({ number, hand, verb, servers, ms }) => {
    const time = times.findLast((one) => one.number === number);
    const hosts = hostsOf(hand)
      .filter((host) => host !== null)
      .join(', ');
    const commands = commandsOf(hand)
      .map((command) => `\`${command}\``)
      .join(', ');
    const what = `${verb} ${servers.join(', ')}`;
    const took =
      time === undefined
        ? ['', '']
        : [timeOf(time.typedMs), secondsText(time.heldMs - (time.offeredMs ?? time.typedMs))];
    const cells = [String(number), hosts, what, commands, ...took, ms === null ? '' : secondsText(ms)];
    return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  });
  const end = done === steps.length ? t`All steps are done.` : t`${complete.length} of ${steps.length} steps are done.`;
  return [
    `# ${title}`,
    '',
    t`From ${from ?? t`the old release`} to ${to ?? t`the new one`}. ${end}`,
    '',
    ...warnings.flatMap((warning) => [t`The runbook warned: ${warning}`, '']),
    t`| Step | Host | What | Commands in the runbook | At (UTC) | Took | In the rehearsal |`,
    '|---|---|---|---|---|---|---|',
    ...rows,
    '',
    t`## Events`,
    '',
    ...(events.length === 0
      ? ['None.']
      : events.map(({ atMs, text }) => `- ${timeOf(atMs)} ${text.replaceAll(/\n\s*/g, ' ')}`)),
    '',
  ].join('\n');
}

const timeOf = (ms: number) => new Date(ms).toISOString().slice(0, 19).replace('T', ' ');
