// The generated parts of "Recommended configuration" in docs/concepts.md and its translation.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { type SettingTrial, settingTrials } from '../../model/known-issues/advice-basis.ts';
import { knownIssues, workaroundScenarioOf } from '../../model/known-issues/known-issue.ts';
import type { PageLanguage } from './failover-summary.ts';

/** The sample configuration files that the page shows, in the order in which their servers start. */
export const recommendedSampleFiles = [
  { role: 'namesrv', file: 'configs/samples/namesrv.conf' },
  { role: 'broker', file: 'configs/samples/broker-0.conf' },
  { role: 'broker', file: 'configs/samples/broker-1.conf' },
] as const;

export function recommendedConfigurationBlocks(language: PageLanguage): Record<string, string> {
  return { 'recommended-settings': settingsTable(language), 'recommended-files': filesText() };
}

/** Returns each recommended setting, with the scenarios that test it and the harm that occurs without it. */
export function recommendedSettings(): [trial: SettingTrial, harm: Record<PageLanguage, string>][] {
  return [
    [
      settingTrials()['all-ack']!,
      {
        en: 'The master waits for no slave, so a failover can lose messages',
        zh: 'Master 不等待 Slave，主备切换可能丢消息',
      },
    ],
    [
      settingTrials()['sync-flush']!,
      { en: "A power loss destroys the master's unflushed messages", zh: '断电会丢失 Master 尚未刷盘的消息' },
    ],
    [
      trialOfIssue('timer-messages-dropped-after-three-tries'),
      {
        en: 'Due timer messages are dropped while the store refuses writes',
        zh: '存储拒绝写入期间，到期的定时消息会被丢弃',
      },
    ],
  ];
}

function trialOfIssue(id: string): SettingTrial {
  const issue = knownIssues().find((candidate) => candidate.id === id)!;
  return { settings: issue.avoid!.settings!, without: issue.proof!.scenario, with: workaroundScenarioOf(issue)! };
}

const headings = {
  en: ['Setting', 'Without it', 'Scenario without it', 'Scenario with it'],
  zh: ['配置项', '不设置的后果', '不设置时的场景', '设置后的场景'],
};

function settingsTable(language: PageLanguage): string {
  const rows = recommendedSettings().map(([trial, harm]) => {
    const settings = Object.entries(trial.settings).map(([key, value]) => `\`${key}=${value}\``);
    return [settings.join(', '), harm[language], `\`${trial.without}\``, `\`${trial.with}\``];
  });
  return markdownTable(headings[language], rows).join('\n');
}

function filesText(): string {
  const blocks = recommendedSampleFiles.map(({ file }) => {
    const text = readFileSync(path.join(projectRoot, file), 'utf8');
    return `[\`${file}\`](../${file}):\n\n\`\`\`properties\n${text}\`\`\``;
  });
  return blocks.join('\n\n');
}
