import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Command } from 'commander';
import { projectRoot } from '../../base/paths/project-root.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { tableLines } from '../../base/text/table.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { interruptedExitCode, interruptSignal } from '../../lab/machine/interrupts.ts';
import { JobAttemptStore } from './job-record.ts';
import type { TestPart } from './part.ts';
import { runParts } from './scheduler.ts';
import { haveAllPartsPassed, jobText, summaryText } from './summary.ts';
import { recordUnpassedItems, partsToRerun } from './unpassed.ts';
import { jobWeights } from './weights.ts';

interface Options {
  readonly failed?: true;
  readonly fresh: boolean;
  readonly verbose?: true;
  readonly clusters: string;
}

/** Implements the npm script `script`: parses its options, runs the selected parts, and returns the exit code. */
export async function runTestCommand(
  script: string,
  parts: readonly TestPart[],
  args: readonly string[],
  root = projectRoot,
): Promise<number> {
  const partLines = tableLines(
    parts.map(({ name, title, isScheduled }) => [name, isScheduled ? `${title} (only if named)` : title]),
    { indent: '  ' },
  );
  const program = new Command(`npm run ${script} --`)
    .argument('[parts...]', 'run only these parts')
    .option('--failed', 'run only what did not pass last time, and record nothing for this tree')
    .option('--fresh', 'first discard the results of all parts; on if CI is set', Boolean(process.env.CI))
    .option(
      '--clusters <count>',
      'clusters at a time, over all parts',
      String(jobWeights.core * availableParallelism()),
    )
    .option('--verbose', 'also print the output of what passed')
    .addHelpText('after', `\nParts:\n${partLines.join('\n')}`)
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 3))
    .parse(args, { from: 'user' });
  const { failed, fresh, verbose = false, clusters } = program.opts<Options>();
  if (!/^[1-9]\d*$/.test(clusters)) program.error(`--clusters takes a positive integer, not "${clusters}".`);
  const names = parts.map(({ name }) => name);
  for (const name of program.args)
    if (!names.includes(name))
      program.error(`There is no part "${name}".${didYouMean(name, names)} Parts: ${names.join(', ')}.`);

  const named = parts.filter(({ name, isScheduled }) =>
    program.args.length === 0 ? !isScheduled : program.args.includes(name),
  );
  const command = script.replace(':', '-');
  const unpassedFile = path.join(root, '.cache/unpassed', `${command}.json`);
  const selected = failed ? partsToRerun(named, unpassedFile) : named;
  if (selected.length === 0) {
    console.log(`No failure of npm run ${script} is recorded: nothing to rerun.`);
    return 0;
  }

  const startedMs = Date.now();
  const interrupted = interruptSignal();
  const record = failed ? null : await JobAttemptStore.open(root, command);
  if (fresh) record?.clear();
  const onTree = record === null ? '' : ` on tree ${record.tree.id.slice(0, 12)}`;
  console.log(`Running ${selected.map(({ name }) => name).join(', ')}${onTree}`);
  const results = await runParts(selected, {
    clusters: Number(clusters),
    interrupted,
    record,
    onFinished: (job, isRecorded) => console.log(jobText(job, verbose, isRecorded)),
  });
  recordUnpassedItems(results, unpassedFile);
  console.log(summaryText(results, (Date.now() - startedMs) / 1000));
  if (record !== null && record.unrecorded > 0)
    console.log(
      `\nFiles changed during the run. Not recorded for any tree: ${countWithNoun(record.unrecorded, 'result')}.`,
    );
  if (haveAllPartsPassed(results)) return 0;
  console.log(`\nTo rerun what did not pass: npm run ${script} -- --failed`);
  if (record !== null)
    console.log(
      'The same command continues this run. A failed job stays failed until one of its inputs changes, or --fresh starts over.',
    );
  return interrupted.aborted ? interruptedExitCode(interrupted) : 1;
}
