// The generated parts of "Recommended configuration" in docs/concepts.md.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { type SettingTrial, settingTrials } from '../../model/known-issues/advice-basis.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';

export const conceptsFile = path.join(projectRoot, 'docs/concepts.md');

/** The files that the page prints, in the order in which their servers start. */
export const printedFiles = [
  { role: 'namesrv', file: 'configs/samples/namesrv.conf' },
  { role: 'broker', file: 'configs/samples/broker-0.conf' },
  { role: 'broker', file: 'configs/samples/broker-1.conf' },
] as const;

export function recommendedTables(): Record<string, string> {
  return { 'recommended-settings': settingsTable(), 'recommended-files': filesText() };
}

/** Each recommended setting with its trial, and what happens without it. */
export function recommendedSettings(): [trial: SettingTrial, harm: string][] {
  return [
    [settingTrials()['all-ack']!, 'The master waits for no slave, so a failover can lose messages'],
    [settingTrials()['sync-flush']!, "A power loss destroys the master's unflushed messages"],
    [
      trialOfIssue('timer-messages-dropped-after-three-tries'),
      'Due timer messages are dropped while the store refuses writes',
    ],
  ];
}

function trialOfIssue(id: string): SettingTrial {
  const { avoid, proof } = knownIssues().find((issue) => issue.id === id)!;
  return { settings: avoid!.settings!, without: proof!.scenario, with: avoid!.proof! };
}

function settingsTable(): string {
  const rows = recommendedSettings().map(([trial, harm]) => {
    const settings = Object.entries(trial.settings).map(([key, value]) => `\`${key}=${value}\``);
    return [settings.join(', '), harm, `\`${trial.without}\``, `\`${trial.with}\``];
  });
  return markdownTable(['Setting', 'Without it', 'Scenario without it', 'Scenario with it'], rows).join('\n');
}

function filesText(): string {
  const blocks = printedFiles.map(({ file }) => {
    const text = readFileSync(path.join(projectRoot, file), 'utf8');
    return `[\`${file}\`](../${file}):\n\n\`\`\`properties\n${text}\`\`\``;
  });
  return blocks.join('\n\n');
}
