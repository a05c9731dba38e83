import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { runCampaign } from '../suite/campaign/campaign.ts';
import { failoverCostSummary } from '../suite/campaign/cost.ts';
import { enumerateCases } from '../suite/campaign/enumerations.ts';
import { preparePatchesAndRules } from '../lab/cluster/prepare-rules.ts';
import { prepareTargets } from '../lab/cluster/prepare-targets.ts';
import { patchedIssues } from '../lab/targets/build-issues.ts';
import { selectFixes } from '../lab/targets/fixes.ts';
import { campaignName } from '../suite/campaign/journal.ts';
import { campaignNextStep, campaignSummary } from '../suite/campaign/outcome.ts';
import { campaignVerdict } from '../suite/campaign/verdict.ts';
import { exitCodeOf, type Verdict } from '../base/verdict.ts';
import { compareVariants, measureVariants, readConfigVariants } from '../suite/campaign/variants.ts';
import { createScreen } from '../suite/conformance/output/screen.ts';
import { interruptedExitCode, interruptSignal, untilAborted, withTimeLimit } from '../lab/machine/interrupts.ts';
import { useWatchedScratchFolder } from '../lab/machine/watcher.ts';
import { SetupError } from '../base/errors.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import { resolveTargets } from '../lab/targets/resolve-targets.ts';
import { whyNoRollingUpgrade } from '../lab/targets/support.ts';
import { absoluteTargetList, parseOneTarget, parseTargets } from '../lab/targets/targets.ts';
import { parseDurationSeconds, parseShard, parsePositiveInteger } from './options/arguments.ts';
import { runFailovers, selectedFailoverCells, addFailoverOptions } from './campaign/campaign-failovers.ts';
import { createCommandParser, groupOptionsInHelp, printError } from './program.ts';
import { lockCampaignFolder } from '../lab/machine/held-folder.ts';
import { runFolderOf } from '../suite/conformance/finish.ts';
import { type CampaignOptions, formatCampaignArguments, readCampaignTerms } from './campaign/campaign-options.ts';
import {
  gateTimeLimitSeconds,
  runSimulatedCampaign,
  shouldRunGate,
  addSimulationOptions,
} from './campaign/campaign-simulated.ts';
import { resultText } from '../base/text/result.ts';

const interrupted = interruptSignal();

const program = createCommandParser('campaign')
  .description(
    'Looks for data loss that no scenario covers: injects one fault after another, and checks the cluster after each.',
  )
  .option('--target <list>', 'what to test, as in conformance', 'reference')
  .option(
    '--from <target>',
    'an earlier release: every schedule starts on it, and upgrades the cluster while faults are injected',
  )
  .option('--fixes [ids]', 'apply the fixes of known issues, as in conformance (default: all that apply)')
  .option('--shard <i/n>', 'search only this part of the faults, such as 2/4', parseShard)
  .option('--for <time>', 'how long to run, such as 90s, 10m or 2h', parseDurationSeconds, parseDurationSeconds('10m'))
  .option('--seed <number>', 'random seed for the schedules', parsePositiveInteger, 1)
  .option(
    '--conf <folder>',
    'your configuration files, as for doctor: the test cluster uses their settings and number of brokers',
  )
  .option(
    '--against <folder>',
    'a second set of configuration files: run every schedule with both, and compare the results',
  )
  .option(
    '--parallel <workers>',
    'clusters to run in parallel (default: one per core on Apache RocketMQ)',
    parsePositiveInteger,
  )
  .option('--profile <name>', 'timings: compressed, tuned or documented (default: by target; documented with --conf)')
  .option('--name <campaign>', "name of the search's folder; an existing search is resumed (default: the current time)")
  .option('--known-failing <file>', 'the known issues that do not fail the search, as in conformance')
  .addHelpText(
    'after',
    '\nExit codes: 0 passed, 1 a check failed or messages were lost, 2 inconclusive, 3 usage or setup error.',
  );

addSimulationOptions(program);
addFailoverOptions(program);

groupOptionsInHelp(program, {
  'Common options': '--target --for --name --seed --known-failing',
  'Your own cluster': '--conf --against --from',
  Simulation: '--simulated --replay --faults --fail-on --baseline',
  'The failover table': '--failovers --row --events --without',
});

async function campaign(options: CampaignOptions): Promise<Verdict> {
  const { seed, conf, against, parallel = null, shard = null } = options;
  if (against !== undefined && conf === undefined)
    throw new SetupError('--against needs --conf: it compares two folders.');
  const cells = selectedFailoverCells(options);
  const name = options.name ?? campaignName(new Date());
  if (options.simulated) {
    const skipsSearch = shouldRunGate(options) && program.getOptionValueSource('for') === 'default';
    const target = await resolveTargets(options.target);
    return await runSimulatedCampaign(
      { ...options, name, target, ...(skipsSearch && { for: gateTimeLimitSeconds }) },
      { interrupted, skipsSearch },
    );
  }
  if ((options.replay ?? options.failOn ?? options.baseline ?? options.faults) !== undefined)
    throw new SetupError('--replay, --faults, --fail-on and --baseline need --simulated.');
  const terms = readCampaignTerms(options);
  const variants = readConfigVariants([conf, against].filter((typed) => typed !== undefined));
  const target = await resolveTargets(options.target);
  const targets = parseTargets(target);
  const fixes = options.fixes === undefined ? {} : { fixes: selectFixes(options.fixes, targets.all) };
  const origin = options.from === undefined ? {} : { from: await prepareUpgradeSource(options.from, target) };
  // With the user's configuration, use production timeouts, so that the measured downtime is realistic.
  const profile = options.profile ?? (conf === undefined && cells === null ? null : 'documented');
  await using _held = await lockCampaignFolder(runFolderOf(name));
  await using _scratch = await useWatchedScratchFolder();
  const screen = createScreen(process.stdout);
  for (const note of variants.flatMap(({ notes }) => notes)) screen.say(note);
  await untilAborted(preparePatchesAndRules(targets.all, { ...fixes, labDefect: null }), interrupted);
  await untilAborted(prepareTargets(targets.all), interrupted);
  const stage = { target, profile, parallel, seed, screen, ...fixes };
  const again = switchlabCommand('campaign', formatCampaignArguments({ ...options, ...origin, target, name }));
  if (cells !== null) {
    const until = { stop: interrupted, endMs: Date.now() + options.for * 1000 };
    return await runFailovers(
      cells,
      { ...stage, ...until, profile: profile!, campaign: name },
      again,
      terms.knownFailing,
    );
  }
  const speeds =
    variants.length < 2 ? new Map() : await measureVariants(variants, { ...stage, campaign: name, stop: interrupted });
  const stop = withTimeLimit(interrupted, options.for * 1000);
  const given = variants.length === 0 ? [origin] : variants.map((variant) => Object.assign({}, variant.given, origin));
  // Run the enumerated fault cases only without `--conf` and `--from`: they need the lab's settings, and contain no
  // upgrade.
  const cases = conf === undefined && options.from === undefined ? enumerateCases(targets.new, shard) : [];
  const endMs = Date.now() + options.for * 1000;
  const isPatched = patchedIssues([targets.new], fixes).length > 0;
  const journal = await runCampaign({ ...stage, name, space: { cases, given, shard, isPatched }, endMs, stop });
  screen.end();
  const { entries, folder } = journal;
  const cost =
    variants.length === 0
      ? failoverCostSummary(entries.flatMap(({ masters }) => masters))
      : compareVariants(variants, entries, speeds);
  const verdict = campaignVerdict(journal, terms);
  const summary = campaignSummary(journal, verdict, cases);
  const outcome = resultText({
    ...summary,
    details: [cases.length === 0 ? cost : '', ...(summary.details ?? [])],
    next: campaignNextStep(verdict, again),
  });
  writeFileSync(path.join(folder, 'outcome.txt'), `${outcome}\n`);
  console.log(`\n${outcome}`);
  return verdict;
}

/** Resolves and prepares the target of `--from`, and returns its name for use in scenarios. Throws `SetupError`. */
async function prepareUpgradeSource(typed: string, target: string): Promise<string> {
  const settled = absoluteTargetList(await resolveTargets(typed));
  const from = parseOneTarget(settled);
  const why = whyNoRollingUpgrade(from, parseTargets(target).new);
  if (why !== null) throw new SetupError(`--from: ${why}`);
  await from.prepare();
  return settled;
}

program.action(async (options: CampaignOptions) => {
  try {
    process.exitCode = exitCodeOf(await campaign(options));
  } catch (thrown) {
    if (!interrupted.aborted) printError(thrown);
  }
  if (!interrupted.aborted) return;
  process.exitCode = interruptedExitCode(interrupted);
  // Exit explicitly, because a download may still be in progress.
  process.exit();
});
await program.parseAsync();
