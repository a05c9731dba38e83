import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { Option } from 'commander';
import { type Language, inLanguage, languages, t } from '../base/text/language.ts';
import { follow, followBack, type FollowOptions } from '../operate/upgrade/follow/follow.ts';
import {
  type FollowVerdict,
  refusalVerdict,
  rollbackVerdict,
  upgradeVerdict,
} from '../operate/upgrade/follow/verdict.ts';
import { exitCodeOf } from '../base/verdict.ts';
import {
  progressWithDoneSteps,
  readProgress,
  type UpgradeProgress,
  writeProgress,
} from '../operate/upgrade/follow/progress.ts';
import { readRunbook } from '../operate/upgrade/follow/read-runbook.ts';
import { upgradeRecordMarkdown } from '../operate/upgrade/follow/record.ts';
import { rollbackInstructions } from '../operate/upgrade/follow/decide/rollback.ts';
import { wrapMessage } from '../operate/upgrade/follow/text/operator-message.ts';
import { SetupError } from '../base/errors.ts';
import { interruptSignal } from '../lab/machine/interrupts.ts';
import { resolveUserPath } from '../base/paths/user-folder.ts';
import { mqadminCredentials } from '../model/cluster/access.ts';
import { ReadOnlyClient } from '../model/cluster/read-only-client.ts';
import type { StepsFile } from '../operate/upgrade/runbook/steps-file.ts';
import { localTimeText } from '../operate/watch/events.ts';
import { parsePositiveInteger } from './options/arguments.ts';
import { parseNamesrvAddresses } from './doctor/live.ts';
import { runWithExitCode, createCommandParser } from './program.ts';
import { resultText } from '../base/text/result.ts';
import { shellQuoted, switchlabCommand } from '../base/text/own-command.ts';

interface Options {
  readonly live?: string;
  readonly done?: number;
  readonly back?: true;
  readonly language?: Language;
}

const program = createCommandParser('follow')
  .description(
    'Guides you through a real upgrade: prints the next step, and polls the cluster until it is done. It runs no step itself, and sends only read-only requests.',
  )
  .argument('<runbook>', 'folder where rehearse wrote the runbook')
  .option('--live <namesrvAddr>', 'address of a NameServer of the cluster, or several separated by semicolons')
  .option(
    '--done <step>',
    'treat all steps up to this one as done, and continue with the next; 0 starts over',
    (text) => (text === '0' ? 0 : parsePositiveInteger(text)),
  )
  .option('--back', 'with --live, guide the rollback and check each entry; otherwise print it, and exit')
  .addOption(
    new Option('--language <language>', "language of follow's own messages (default: that of the runbook)").choices(
      languages,
    ),
  )
  .addHelpText(
    'after',
    '\nPress Ctrl-C to stop, and run the same command to resume. Exit codes: 0 all steps are done, 1 the runbook or the rollback is refused, or a check has failed, 2 steps remain or are not confirmed, 3 it cannot start.',
  );

const print = (text: string) => console.log(wrapMessage(text, process.stdout.columns));

program.action((runbookFolder: string, options: Options) =>
  runWithExitCode(async () => {
    const runbook = readRunbook(resolveUserPath(runbookFolder), runbookFolder);
    return await inLanguage(options.language ?? runbook.language ?? 'en', async () => {
      const verdict = await guide(runbook, runbookFolder, options);
      console.log(resultText(verdict, process.stdout));
      return exitCodeOf(verdict);
    });
  }),
);

async function guide(runbook: StepsFile, runbookFolder: string, { live, done, back }: Options): Promise<FollowVerdict> {
  if (runbook.refusal !== undefined && !back) return refusalVerdict(runbook.refusal, runbook.warnings);
  const folder = resolveUserPath(runbookFolder);
  const total = runbook.steps.length;
  const kept = readProgress(folder, total);
  if (done !== undefined && done > total) throw new SetupError(`--done ${done}: the runbook has ${total} steps.`);
  const progress = done === undefined ? kept : progressWithDoneSteps(kept, done);
  if (back && live === undefined) {
    const result = rollbackInstructions(runbook, progress);
    const details = [result.details.map((text) => wrapMessage(text, process.stdout.columns)).join('\n')];
    return { ...result, details };
  }
  if (live === undefined)
    throw new SetupError('--live is missing. Specify a NameServer, such as --live 127.0.0.1:9876.');
  const namesrvAddrs = parseNamesrvAddresses('--live', live);
  writeProgress(folder, progress);
  await using client = new ReadOnlyClient({ ...mqadminCredentials(process.env), answerMs: 2000 });
  // Read the keyboard with `terminal: false`, so that Ctrl-C still sends a signal.
  const keyboard = process.stdin.isTTY ? createInterface({ input: process.stdin, terminal: false }) : undefined;
  const options: FollowOptions = {
    keyboard,
    client,
    namesrvAddrs,
    runbook,
    progress,
    signal: interruptSignal(),
    announce: (line) => console.error(line),
    say: (atMs, { text }) => print(`${localTimeText(atMs)} ${text}`),
    save: (now) => writeProgress(folder, now),
  };
  const again = switchlabCommand('follow', [runbookFolder, '--live', live].map(shellQuoted).join(' '));
  const finish = (last: UpgradeProgress, result: FollowVerdict) => {
    writeFileSync(path.join(folder, 'record.md'), upgradeRecordMarkdown(runbook, last, result.verdict));
    const notTested = [t`whether your applications send and receive their messages`];
    const files = { [t`Record`]: path.join(runbookFolder, 'record.md') };
    console.log();
    return { ...result, notTested, files };
  };
  if (back) {
    const rollback = await followBack(options).finally(() => keyboard?.close());
    return finish(rollback.progress, rollbackVerdict(rollback, `${again} --back`));
  }
  // If `--done` names the last step, there is nothing left to follow, so only write the final record.
  const following = progress.done === total && done === total ? { progress, failedStep: null } : follow(options);
  const reached = await Promise.resolve(following).finally(() => keyboard?.close());
  return finish(reached.progress, upgradeVerdict(reached, total, again));
}
await program.parseAsync();
