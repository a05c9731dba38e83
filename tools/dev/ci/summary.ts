import { onlyInTestAll } from '../../../reference-impl/base/full-run.fixture.ts';
import { tableLines } from '../../base/text/table.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { type JobVerdict, worstVerdict } from './part.ts';
import type { FinishedJob } from './run-job.ts';
import type { PartResult } from './scheduler.ts';

export function haveAllPartsPassed(results: readonly PartResult[]): boolean {
  return results.every(({ jobs }) => jobs.every(({ verdict }) => verdict === 'passed'));
}

/**
 * Matches the output line of a passed test. A job of unit tests prints thousands of them, which would bury its
 * failures.
 */
const passedTest = /^ *✔ .*\n?/gm;

/**
 * Formats a job's result line, followed by its output if the job did not pass. `isVerbose` adds the output of
 * everything that passed.
 */
export function jobText(
  { title, verdict, seconds, output }: FinishedJob,
  isVerbose: boolean,
  isRecorded = false,
): string {
  const line = `${secondsText(seconds).padStart(9)}  ${labelOf(verdict)}  ${title}${isRecorded ? ' (recorded)' : ''}`;
  if (isVerbose) return `${line}\n${output}\n`;
  return verdict === 'passed' ? line : `${line}\n${output.replaceAll(passedTest, '')}\n`;
}

/**
 * Formats the final summary: a table of parts, then failed and skipped items. A part's time is the sum over its jobs.
 */
export function summaryText(results: readonly PartResult[], seconds: number): string {
  const rows = results.map(({ name, skipped, jobs, replaced }) => [
    secondsText([...jobs, ...replaced].reduce((sum, job) => sum + job.seconds, 0)),
    skipped === null ? labelOf(worstVerdict(jobs)!) : 'skipped',
    name,
  ]);
  const jobs = results.flatMap((result) => result.jobs);
  const unpassed = jobs.filter(({ verdict }) => verdict !== 'passed' && verdict !== 'interrupted');
  const reasons = jobs.flatMap(({ skipped }) => skipped);
  const ofTestAll = reasons.filter((reason) => reason === onlyInTestAll).length;
  const missing = Map.groupBy(
    reasons.filter((reason) => reason !== onlyInTestAll),
    (reason) => reason,
  );
  return [
    `\nAll parts: ${secondsText(seconds)}`,
    ...tableLines(rows, { isRight: (column) => column === 0, minWidths: [9, 8] }),
    ...section('Did not pass:', unpassed.flatMap(unpassedLines)),
    ...section(
      'Needed another attempt:',
      results
        .flatMap(({ replaced }) => replaced)
        .flatMap((job) => unpassedLines(job).map((line) => `${line}: ${job.verdict}`)),
    ),
    ...section('Skipped:', [
      ...results.flatMap(({ name, skipped }) => (skipped === null ? [] : [`part ${name}: ${skipped}`])),
      ...Array.from(missing, ([reason, { length }]) => `${countWithNoun(length, 'test')}: ${reason}`),
    ]),
    ...(ofTestAll === 0 ? [] : [`\nLeft to npm run test:all: ${countWithNoun(ofTestAll, 'test')} in these files.`]),
  ].join('\n');
}

const listedItemsMax = 20;

const unpassedLines = ({ title, unpassed }: FinishedJob) => (unpassed.length > listedItemsMax ? [title] : unpassed);

const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : [`\n${title}`, ...lines.map((line) => `  ${line}`)];

const labelOf = (verdict: JobVerdict) => (verdict === 'passed' ? verdict : verdict.toUpperCase());

const secondsText = (seconds: number) => `${seconds.toFixed(1)} s`;
