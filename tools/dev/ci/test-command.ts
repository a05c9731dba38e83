import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Command } from 'commander';
import { projectRoot } from '../../base/paths/project-root.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { tableLines } from '../../base/text/table.ts';
import { interruptedCode, interruptSignal } from '../../lab/machine/interrupts.ts';
import type { TestPart } from './part.ts';
import { runParts } from './scheduler.ts';
import { hasPassed, jobText, summaryText } from './summary.ts';
import { recordUnpassed, unpassedParts } from './unpassed.ts';

interface Options {
  readonly failed?: true;
  readonly verbose?: true;
  readonly clusters: string;
}

/** Implements the npm script `script`: parses its options, runs the selected parts, and returns the exit code. */
export async function testCommand(
  script: string,
  parts: readonly TestPart[],
  args: readonly string[],
): Promise<number> {
  const partLines = tableLines(
    parts.map(({ name, title }) => [name, title]),
    { indent: '  ' },
  );
  const program = new Command(`npm run ${script} --`)
    .argument('[parts...]', 'run only these parts')
    .option('--failed', 'run only what did not pass last time')
    // The default is two per core, because a cluster of Switchlab's own server is idle about half of the time.
    .option('--clusters <count>', 'clusters at a time, over all parts', String(2 * availableParallelism()))
    .option('--verbose', 'also print the output of what passed')
    .addHelpText('after', `\nParts:\n${partLines.join('\n')}`)
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 3))
    .parse(args, { from: 'user' });
  const { failed, verbose = false, clusters } = program.opts<Options>();
  if (!/^[1-9]\d*$/.test(clusters)) program.error(`--clusters takes a positive integer, not "${clusters}".`);
  const names = parts.map(({ name }) => name);
  for (const name of program.args)
    if (!names.includes(name))
      program.error(`There is no part "${name}".${didYouMean(name, names)} Parts: ${names.join(', ')}.`);

  const named = parts.filter(({ name }) => program.args.length === 0 || program.args.includes(name));
  const unpassedFile = path.join(projectRoot, '.cache/unpassed', `${script.replace(':', '-')}.json`);
  const selected = failed ? unpassedParts(named, unpassedFile) : named;
  if (selected.length === 0) {
    console.log(`No failure of npm run ${script} is recorded: nothing to rerun.`);
    return 0;
  }

  const startedMs = Date.now();
  const interrupted = interruptSignal();
  console.log(`Running ${selected.map(({ name }) => name).join(', ')}`);
  const results = await runParts(selected, {
    clusters: Number(clusters),
    interrupted,
    onFinished: (job) => console.log(jobText(job, verbose)),
  });
  recordUnpassed(results, unpassedFile);
  console.log(summaryText(results, (Date.now() - startedMs) / 1000));
  if (hasPassed(results)) return 0;
  console.log(`\nTo rerun what did not pass: npm run ${script} -- --failed`);
  return interrupted.aborted ? interruptedCode(interrupted) : 1;
}
