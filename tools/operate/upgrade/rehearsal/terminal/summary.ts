// The last screen of a rehearsal, from which the operator decides. Everything else is in the runbook, and in --verbose.

import path from 'node:path';
import stringWidth from 'string-width';
import { t } from '../../../../base/text/language.ts';
import { shellQuoted, switchlabCommand } from '../../../../base/text/own-command.ts';
import type { NextStep } from '../../../../base/text/result.ts';
import { tableLines } from '../../../../base/text/table.ts';
import { wrapLines } from '../../../../base/text/wrap.ts';
import { upgradeFindingPrefix } from '../../../doctor/accepted.ts';
import { joinSentences } from '../../../doctor/releases/advice-text.ts';
import type { AcceptableRisk } from '../../guarantees/acceptance.ts';
import { standingLossSentences } from '../../guarantees/exposure.ts';
import { failureLogsFolder } from '../../guarantees/failure-costs.ts';
import type { DecisionFacts } from '../../runbook/decision.ts';
import { displayText } from '../../runbook/pages/display-text.ts';
import type { DecidedRunbook } from '../../runbook/runbook.ts';
import type { SettingsDiff } from '../../runbook/setting-changes.ts';
import { rollbackRiskSummary } from '../../runbook/warnings/rollback-warnings.ts';
import { rehearsalCommand } from '../command-line.ts';

export interface ScreenInput {
  readonly runbook: DecidedRunbook;
  /** Sentences about the plan, and about the run that has judged it. */
  readonly context: readonly string[];
  /** What the steps, the rollback and the trials have shown against the upgrade. */
  readonly problems: readonly string[];
  /** Null after a dry run. */
  readonly notTested: readonly string[] | null;
  /** The folder of the results, as the user would type it. */
  readonly folder: string;
  /** The value of `--name` that leads to that folder. */
  readonly name: string;
  readonly argv: readonly string[];
}

const width = 120;
const labelWidth = 12;
/** The runbook has the rest of a longer decision. */
const entryLinesMax = 2;

export function lastScreen(input: ScreenInput): string {
  const { runbook, context, problems, notTested, folder } = input;
  const { conclusion, mistakes, dangers, fixFirst, overview, decision, questions = [] } = runbook;
  const obstacles = [...mistakes, ...dangers, ...fixFirst.map((note) => t`Fix first: ${note}`), ...problems];
  const entries = [...decision.open, ...decision.accepted].map(({ name }) => name);
  const [next, ...toCopy] = nextStep(input);
  const blocks = [
    [
      ...wrapped(t`Result: ${[conclusion.text, ...conclusion.changes].reduce(joinSentences)}`),
      ...obstacles.flatMap((text) => wrapped(text, '- ')),
      ...wrapped(context.reduce(joinSentences)),
    ],
    tableLines(overview),
    failureLines(decision),
    [
      ...settingsLines(decision.settings),
      ...section(t`Can lose`, standingLossSentences(runbook.exposure, decision.groups, entries)),
      ...section(t`Accepted`, decision.accepted.map(acceptedText), entryLinesMax),
      ...openLines(questions, decision.open),
      ...section(t`Not tested`, notTested === null ? [] : [notTested.join(t`; `)]),
      ...labelled(t`Runbook`, packed(path.join(folder, 'runbook.html'), rollbackRiskSummary(runbook.backWarnings))),
      ...section(t`Next`, [next]),
      ...toCopy.map((line) => `  ${line}`),
    ],
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n');
}

function failureLines({ failures: { rows, notes } }: DecisionFacts): string[] {
  const table = tableLines(rows.map((cells) => cells.map(displayText)));
  return [...table, ...(notes.length === 0 ? [] : wrapped(notes.reduce(joinSentences)))];
}

function settingsLines(diffs: readonly SettingsDiff[]): string[] {
  const lines = diffs.flatMap(({ servers, changes }) => packed(`${servers}:`, changes));
  return labelled(t`Settings`, lines.length === 0 ? [t`none changes`] : lines);
}

const acceptedText = ({ name, text, summary = text }: AcceptableRisk) => `${upgradeFindingPrefix}${name}: ${summary}`;

/** The entries are YAML, with their explanations as comments. An empty reason is refused, so the user has to write one. */
function openLines(questions: readonly string[], open: readonly AcceptableRisk[]): string[] {
  const entries = open.flatMap(({ name, text, summary = text }) => [
    `- { finding: ${upgradeFindingPrefix}${name}, reason: "" }`,
    ...fitted(summary, width - 4, entryLinesMax).map((line) => `  # ${line}`),
  ]);
  const how = t`See "Open decisions" in the runbook. To accept one, copy its entry into a file, and write the reason:`;
  return [...section(t`To decide`, open.length === 0 ? questions : [...questions, how]), ...entries];
}

function nextStep({ runbook, problems, notTested, folder, name, argv }: ScreenInput): NextStep {
  const { conclusion, procedure, ownServer, dangers, mistakes, decision } = runbook;
  const isRefused = conclusion.kind === 'do not';
  if (isRefused && dangers.length + mistakes.length > 0)
    return [t`Correct the cause, which is above, and rehearse again.`];
  if (isRefused && procedure === 'fails' && problems.length > 0)
    return [t`Find the cause in ${path.join(folder, 'server-logs')}, correct it, and rehearse again.`];
  if (notTested !== null && decision.open.length > 0 && (isRefused || ownServer === null))
    return [
      t`Repeat the command with --accept FILE --name ${name}, which takes seconds. Or choose another release or other settings.`,
    ];
  if (isRefused)
    return [t`Choose another release or other settings. ${path.join(folder, failureLogsFolder)} has the reports.`];
  if (ownServer !== null) return [ownServer.said, ownServer.command];
  if (notTested === null)
    return [t`Read the runbook, and rehearse it:`, rehearsalCommand(argv.filter((word) => word !== '--dry-run'))];
  if (conclusion.kind === 'after changes')
    return [t`Make these changes, which the runbook explains, and rehearse again.`];
  return [
    t`Read the runbook. To be guided through it in production:`,
    switchlabCommand('follow', `${shellQuoted(folder)} --live NAMESERVER:9876`),
  ];
}

function section(label: string, texts: readonly string[], linesMax = Infinity): string[] {
  return labelled(
    label,
    texts.flatMap((text) => fitted(text, width - labelWidth, linesMax)),
  );
}

function labelled(label: string, lines: readonly string[]): string[] {
  const padded = label + ' '.repeat(labelWidth - stringWidth(label));
  return lines.map((line, i) => (i === 0 ? padded : ' '.repeat(labelWidth)) + line);
}

/** Puts as many items on a line as fit, and splits none. */
function packed(first: string, items: readonly string[]): string[] {
  const lines = [displayText(first)];
  for (const item of items.map(displayText)) {
    const longer = `${lines.at(-1)}  ${item}`;
    if (stringWidth(longer) <= width - labelWidth) lines[lines.length - 1] = longer;
    else lines.push(`  ${item}`);
  }
  return lines;
}

function wrapped(text: string, first = ''): string[] {
  return wrapLines(displayText(text), width - 2).map((line, i) => (i === 0 ? first : '  ') + line);
}

function fitted(text: string, columns: number, linesMax: number): string[] {
  const lines = wrapLines(displayText(text), columns);
  if (lines.length <= linesMax) return lines;
  const [last] = wrapLines(lines[linesMax - 1]!, columns - 2);
  return [...lines.slice(0, linesMax - 1), `${last} …`];
}
