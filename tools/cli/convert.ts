import { existsSync, statSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { convertGroupStores } from '../operate/convert/convert.ts';
import { readMember } from '../operate/convert/group.ts';
import { formatMemberLog, readMemberLogSummaries } from '../operate/convert/member-log.ts';
import { VerificationFailure } from '../operate/convert/proof-failure.ts';
import { asUserError, assertStoreConvertible } from '../operate/convert/refusals.ts';
import {
  type ConversionVerdict,
  failedConversionResult,
  logChoiceLines,
  conversionResult,
  progressPrinter,
  verifiedRecordsText,
} from '../operate/convert/report.ts';
import { SetupError } from '../base/errors.ts';
import { adviceAfterDledger } from '../model/comparison/outcome-text.ts';
import { resolveUserPath } from '../base/paths/user-folder.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import type { ConversionSummary } from '../lab/upgrade/stores/store-conversion.ts';
import { parsePositiveInteger } from './options/arguments.ts';
import { runWithExitCode, createCommandParser } from './program.ts';
import { resultText } from '../base/text/result.ts';
import { exitCodeOf } from '../base/verdict.ts';

// Each record creates short-lived strings. Without this flag, V8's young generation grows with the log, by 100 MB.
setFlagsFromString('--semi-space-growth-factor=1');

interface Options {
  readonly to?: string;
  readonly conf?: string;
  readonly version?: string;
  readonly line?: true;
  readonly lines?: string[];
  readonly members: number;
  readonly inPlace?: true;
}

const program = createCommandParser('convert')
  .description(
    'Converts the stores of a stopped DLedger group (enableDLegerCommitLog) for controller mode, and verifies that every message is kept.',
  )
  .argument('[stores...]', 'storePathRootDir of one or more members, or copies of them')
  .option(
    '--to <folder>',
    'empty folder for the new store; with several members, each gets a subfolder (default: <store>-converted)',
  )
  .option('--conf <broker.conf>', "the broker's configuration after the conversion; its file sizes are used")
  .option('--version <release>', "the broker's release after the conversion; it must have controller mode")
  .option('--line', 'only print a one-line summary of the log, for use with --lines on the other members')
  .option('--lines <lines...>', "the other members' summary lines, or files that contain them")
  .option(
    '--members <number>',
    "number of members in the group, of which a majority's logs are required",
    parsePositiveInteger,
    3,
  )
  .option('--in-place', 'replace the old store with the new one, deleting it segment by segment')
  .addHelpText(
    'after',
    '\nThe old stores are not changed, unless --in-place is given. After an interruption, run the same command to resume.' +
      '\nExit codes: 0 converted and verified, 1 verification failed (do not use the new store), 3 refused or stopped (see the message).',
  );

program.action((stores: string[], options: Options) =>
  runWithExitCode(async () => {
    try {
      // `--lines` is variadic, so it also consumes store folders that follow it.
      const lines = options.lines ?? [];
      const behind = lines.filter(
        (word) => existsSync(resolveUserPath(word)) && statSync(resolveUserPath(word)).isDirectory(),
      );
      const others = lines.filter((word) => !behind.includes(word));
      const roots = [...stores, ...behind].map(resolveUserPath);
      if (roots.length === 0)
        throw new SetupError("Specify one or more of the group's store folders. --help has examples.");
      return await run(roots, { ...options, lines: others });
    } catch (thrown) {
      if (!(thrown instanceof VerificationFailure)) throw asUserError(thrown, options.to ?? 'the new store');
      return conclude(failedConversionResult(thrown), console.error);
    }
  }),
);

async function run(roots: readonly string[], options: Options): Promise<number> {
  if (options.line) {
    for (const root of roots) {
      await assertStoreConvertible(root);
      console.log(formatMemberLog(readMember(root).log));
    }
    return 0;
  }
  if (options.version !== undefined) assertControllerMode(options.version);
  const conf = options.conf === undefined ? null : resolveUserPath(options.conf);
  let choice: readonly string[] = [];
  const converted = await convertGroupStores(
    {
      stores: roots,
      to: options.to === undefined ? null : resolveUserPath(options.to),
      conf,
      inPlace: options.inPlace ?? false,
      others: (options.lines ?? []).flatMap(readMemberLogSummaries),
      groupSize: options.members,
    },
    {
      planned(group) {
        choice = logChoiceLines(group, options.members);
        for (const line of choice) console.log(line);
      },
      progress: progressPrinter((line) => console.error(line), Date.now),
    },
  );
  process.send?.({ choice, verified: verifiedRecordsText(converted) } satisfies ConversionSummary);
  return conclude(conversionResult(converted, conf, adviceAfterDledger(options.version)), console.log);
}

function conclude(result: ConversionVerdict, print: (text: string) => void): number {
  print(`\n${resultText(result, process.stdout)}`);
  return exitCodeOf(result);
}

function assertControllerMode(version: string): void {
  const match = /^(\d+)\.\d+\.\d+$/.exec(version);
  if (match === null) throw new SetupError(`--version ${version} is not a release number such as 5.3.3.`);
  if (Number(match[1]) >= 5) return;
  const advice = switchlabCommand('releases', `conf/ --from ${version} --goal controller-mode`);
  throw new SetupError(`--version ${version}: controller mode was added in 5.0.0. ${advice} compares the releases.`);
}

await program.parseAsync();
