import path from 'node:path';
import { userFolder } from '../../base/paths/user-folder.ts';
import { counted } from '../../base/text/units.ts';
import type { CampaignFinding, CampaignJournal } from './journal.ts';
import { stepText } from './action.ts';

export function renderCampaignSummary({ entries, findings, folder }: CampaignJournal): string {
  const known = Map.groupBy(entries, ({ cause }) => (cause?.isKnown ? cause.text : null));
  known.delete(null);
  const undecided = entries.filter(({ verdict }) => verdict === 'inconclusive').length;
  const place = (name: string) => path.relative(userFolder(), path.join(folder, name));
  const timesOf = ({ cause }: CampaignFinding) => entries.filter((one) => one.cause?.text === cause).length;
  const found = findings.map((finding, i) => `${i + 1}. ${findingText(finding, timesOf(finding), place)}`);
  return [
    `${counted(entries.length, 'schedule')} run: ${counted(findings.length, 'violation')} found.`,
    ...(undecided === 0 ? [] : [`${undecided} inconclusive, because the machine was too busy.`]),
    ...(found.length === 0 ? [] : ['', ...found]),
    ...(known.size === 0 ? [] : ['', 'Known issues:']),
    ...[...known].map(([text, own]) => `- ${text} (${counted(own.length, 'time')})`),
  ].join('\n');
}

export function campaignExitCode({ entries, findings }: Pick<CampaignJournal, 'entries' | 'findings'>): number {
  if (findings.length > 0) return 1;
  return entries.some(({ verdict }) => !['inconclusive', 'unsupported'].includes(verdict)) ? 0 : 2;
}

function findingText(finding: CampaignFinding, times: number, place: (name: string) => string): string {
  const { cause, schedule, shown, plays, evidence, folder } = finding;
  const seen = `${cause} (${counted(times, 'schedule')})`;
  if (plays === 0) return `${seen}\n   Not rerun yet. Evidence: ${place(evidence)}`;
  if (shown === 0)
    return `${seen}\n   Intermittent: ${plays} more runs did not reproduce it. Evidence: ${place(evidence)}`;
  const actions = schedule.actions.map(
    (action) => `${action.at === null ? '' : `as soon as ${action.at}, `}${stepText(action)}`,
  );
  return `${seen}\n   ${shown} of ${plays} runs reproduce it after ${actions.join('; ')}\n   Scenario and draft bug report: ${place(folder)}`;
}
