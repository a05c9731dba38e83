import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { arch, release as systemRelease, type as systemType } from 'node:os';
import path from 'node:path';
import { maskSecrets, maskedSettingValue } from '../../base/secrets.ts';
import { shellQuoted } from '../../base/text/own-command.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type OverriddenSetting, overriddenSettings } from '../../lab/settings/overridden-settings.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import { javaVersion } from '../../lab/targets/java.ts';
import { type ScenarioEvidence, readEvidence } from '../report/evidence.ts';
import { type FailurePoint, failurePointOf } from '../report/failure.ts';
import { logExcerpt } from './log-excerpt.ts';
import { markdownCodeBlock, markdownCodeCell, markdownText } from '../report/text/markdown.ts';
import { capitalized, withFullStop } from '../report/text/plain-failure.ts';
import { type FailureReason, failureReasonOf } from '../report/text/reason.ts';
import { replayCommand } from '../report/replay.ts';
import { reportTitle } from '../report/text/report-name.ts';
import type { RunReport, ScenarioResult } from '../report/types.ts';
import { listRunEvents } from './events.ts';
import { type Schedule, scheduleAsScenario } from './schedule.ts';
import { markdownTable } from '../../base/text/table.ts';

/** A schedule that violates an invariant, and one run that reproduces it. */
export interface ReproducedViolation {
  readonly schedule: Schedule;
  readonly report: RunReport;
  readonly runFolder: string;
  readonly scenario: ScenarioResult;
  /** The violation occurred in `shown` of `plays` runs. */
  readonly shown: number;
  readonly plays: number;
}

const featureFile = 'scenario.feature';
/**
 * The maximum number of characters of logs and of failure data in a draft. A GitHub issue holds at most 65,536
 * characters.
 */
const maxLogChars = 40_000;
const maxDataChars = 4_000;

/** Writes a scenario that reproduces a violation, and a draft bug report. Nothing is submitted. */
export async function writeBugReportDraft(folder: string, violation: ReproducedViolation): Promise<void> {
  const { schedule, report, runFolder, scenario, shown, plays } = violation;
  const evidence = readEvidence(runFolder, scenario);
  const failure = failurePointOf(scenario, evidence);
  const reason = failureReasonOf(scenario);
  if (failure === null || reason === null) throw new Error(`${scenario.name}: this run shows no violation.`);
  const title = (reason.symptom ?? reason.text).replaceAll(/\s+/g, ' ');
  const settings = Object.entries(schedule.settings).map(([key, value]) => [key, maskedSettingValue(key, value)]);
  const feature = [
    'Feature: Found by a search',
    `  It was reproduced on ${reportTitle(report)} in ${shown} of ${plays} runs.`,
    '',
    `${scheduleAsScenario({ ...schedule, settings: Object.fromEntries(settings) }, title)}\n`,
  ].join('\n');
  const versions = versionsIn(report, evidence);
  const former = schedule.from === undefined ? [] : [`${schedule.from} before the upgrade`];
  const java = /apache:|dist:/.test(Object.keys(versions).join()) ? await javaVersion() : null;
  const parts = [
    `# ${capitalized(markdownText(title))}`,
    'This is a draft and has not been submitted. Before you submit it, review it and check whether the issue is already known.',
    ...environmentParts([...Object.values(versions), ...former], java),
    '## Describe the Bug',
    `${withFullStop(capitalized(markdownText(title)))} It occurred in ${shown} of ${plays} runs of the same steps.`,
    ...settingsParts(report, scenario),
    '## Steps to Reproduce',
    `Save this scenario as \`${featureFile}\` in a checkout of Switchlab. It starts the servers and does the rest.`,
    markdownCodeBlock(feature, 'gherkin'),
    markdownCodeBlock(commandOf(report, feature), 'sh'),
    ...expectedAndActualParts(reason),
    '## Additional Context',
    ...timelineParts(scenario, evidence, failure),
    ...(evidence === null ? [] : evidenceParts(folder, evidence, failure)),
  ];
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, featureFile), feature);
  writeFileSync(path.join(folder, 'report.md'), `${maskSecrets(parts.join('\n\n'))}\n`);
}

/** Returns the replay command without `--prefix`, since the reader of the report has a checkout in another folder. */
function commandOf(report: RunReport, feature: string): string {
  const line = feature.split('\n').findIndex((text) => text.startsWith('  Scenario:')) + 1;
  return replayCommand(report, { uri: featureFile, line }).replace(` --prefix ${shellQuoted(projectRoot)}`, '');
}

/** The versions of the targets whose servers took part, or of all targets if there is no evidence. */
function versionsIn({ versions }: RunReport, evidence: ScenarioEvidence | null): Record<string, string> {
  const file = path.join(evidence?.folder ?? '', 'cluster.json');
  const { servers } = (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { servers: null }) as {
    readonly servers: readonly { readonly target: string }[] | null;
  };
  const others = ['node', 'links'];
  const tookPart = ([name]: readonly [string, string]) =>
    servers === null ? !others.includes(name) : servers.some(({ target }) => target === name);
  return Object.fromEntries(Object.entries(versions).filter(tookPart));
}

/**
 * Returns the report's sections on the platform and versions. Their headings follow Apache RocketMQ's bug report
 * template.
 */
function environmentParts(releases: readonly string[], java: string | null): string[] {
  return [
    '## Runtime platform environment',
    `${systemType()} ${systemRelease()}, ${arch()}. All servers ran on one machine.`,
    '## RocketMQ version',
    releases.map((version) => `- ${markdownText(version)}`).join('\n'),
    ...(java === null ? [] : ['## JDK Version', java]),
  ];
}

function settingsParts({ profile }: RunReport, { asked }: ScenarioResult): string[] {
  const isAsked = ({ of, key }: OverriddenSetting) => asked.some((setting) => setting.of === of && setting.key === key);
  const ofProfile = overriddenSettings({ config: readProfile(profile).keys }).filter((setting) => !isAsked(setting));
  const rows = [...asked, ...ofProfile].map(({ of, key, value, default: usual }) =>
    [of, key, maskedSettingValue(key, String(value)), String(usual ?? '')].map(markdownCodeCell),
  );
  return rows.length === 0
    ? ['All settings are the defaults.']
    : ['Settings that differ from the defaults:', table(['Of', 'Key', 'Value', 'Default'], rows)];
}

function expectedAndActualParts({ expected, seen, data }: FailureReason): string[] {
  return [
    '## What Did You Expect to See?',
    withFullStop(capitalized(markdownText(expected ?? 'every step passes'))),
    '## What Did You See Instead?',
    withFullStop(capitalized(markdownText(seen))),
    ...(data === null ? [] : [markdownCodeBlock(data.slice(0, maxDataChars))]),
  ];
}

function timelineParts(scenario: ScenarioResult, evidence: ScenarioEvidence | null, failure: FailurePoint): string[] {
  const all = listRunEvents(scenario, evidence?.timeline ?? [], failure);
  const beginMs = all[0]?.atMs ?? 0;
  const rows = all.map(({ atMs, text }) => [((atMs - beginMs) / 1000).toFixed(2), markdownCodeCell(text)]);
  const clock = new Date(beginMs).toISOString().slice(11, 23);
  return [`What happened, in seconds since the first action, which began at ${clock} UTC:`, table(['s', 'What'], rows)];
}

/** The evidence folder, and as many log excerpts from the time of the failure as fit into an issue. */
function evidenceParts(folder: string, evidence: ScenarioEvidence, { momentMs }: FailurePoint): string[] {
  let left = maxLogChars;
  const logs = evidence.logs.flatMap((file) => {
    const text = logExcerpt(evidence, file, momentMs).join('\n');
    left -= text.length;
    return left < 0 ? [] : [`<details><summary>${file}</summary>`, markdownCodeBlock(text), '</details>'];
  });
  const place = path.relative(folder, evidence.folder);
  return [
    'All messages, logs and the timeline are in this folder, relative to the draft:',
    markdownCodeBlock(place),
    ...(logs.length === 0 ? [] : ['What the servers logged around that time:', ...logs]),
  ];
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return markdownTable(head, rows).join('\n');
}
