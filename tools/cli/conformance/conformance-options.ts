import { Option } from 'commander';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { type EndingChoice, endingChoices } from '../../lab/settings/endings.ts';
import { apacheDefectNames, labDefectNames } from '../../lab/targets/lab-defects.ts';
import type { Shard } from '../../suite/report/types.ts';
import { stockClientNames } from '../../lab/stock-clients/stock-client.ts';
import { siteOption } from '../../base/sites.ts';
import type { GateCondition } from '../../suite/report/verdicts.ts';
import {
  parseNonNegativeInteger,
  parseDurationSeconds,
  parseGateConditions,
  parseShard,
  parsePositiveInteger,
} from '../options/arguments.ts';
import { feedOption, grpcOption, loadOption, createProgramOption, type ProgramOptions } from './program-options.ts';
import { silentCommandLine, createCommandParser, groupOptionsInHelp } from '../program.ts';
import { hostOption, hostsByFolderOption } from '../options/host-options.ts';

export interface ConformanceOptions extends ProgramOptions {
  readonly target: string;
  readonly cluster?: string;
  readonly row?: string[];
  readonly without?: string[];
  readonly maxDuplicates?: number;
  readonly maxOutage?: number;
  readonly maxQueueOutage?: number;
  readonly site?: string[];
  readonly host?: string[];
  readonly hostsByFolder?: true;
  readonly guest?: string;
  readonly namesrvTarget?: string;
  readonly controllerTarget?: string;
  readonly brokerTarget?: string;
  readonly clientTarget?: string;
  readonly profile?: string;
  readonly accessControl?: true;
  readonly tags?: string;
  readonly seed: number;
  readonly parallel?: number;
  readonly name?: string;
  readonly resume?: string;
  readonly failOn?: readonly GateCondition[];
  readonly baseline?: string;
  readonly knownFailing?: string;
  readonly labDefect?: string;
  readonly fixes?: string | true;
  readonly dryRun?: true;
  readonly json?: true;
  readonly shard?: Shard;
  readonly confirm: boolean;
  readonly verbose?: true;
  readonly simulated?: true;
  readonly endings: boolean;
  readonly ending?: EndingChoice;
  readonly trackRecord?: string | true;
  readonly planted?: string | true;
}

export const conformanceProgram = createCommandParser('conformance')
  .description('Tests whether controller mode behaves as documented in a RocketMQ release, or in a server of your own.')
  .argument(
    '[features...]',
    'a folder such as features/compatibility, a file, file:line, a scenario id, or a setting such as asyncLearner',
    ['features'],
  )
  .option(
    '--target <list>',
    'what to test: reference (the reference server), apache:latest, apache:5.5.1,apache:4.9.7, dist:<folder> or a target file',
    'reference',
  )
  .option(
    '--cluster <path>',
    'instead of features, test which failures your cluster survives: a folder of its configuration files, or a topology',
  )
  .option(siteOption[0], `with --cluster: ${siteOption[1]}`)
  .option(hostOption[0], `with --cluster: ${hostOption[1]}`)
  .option(hostsByFolderOption[0], `with --cluster: ${hostsByFolderOption[1]}`)
  .option(
    '--without <kinds...>',
    'with --cluster: leave out kinds of messages or clients that you do not use, such as timer,pop,proxy',
  )
  .addOption(createProgramOption('instead of features, test what failures do to it').conflicts('clientTarget'))
  .addOption(loadOption)
  .addOption(feedOption)
  .addOption(grpcOption)
  .option(
    '--max-duplicates <count>',
    'with --program: fail if more messages are processed twice in one failure',
    parseNonNegativeInteger,
  )
  .option(
    '--max-outage <time>',
    'with --program: fail if sending or consuming stops for longer, such as 40s',
    parseDurationSeconds,
  )
  .option(
    '--max-queue-outage <time>',
    'with --program: fail if consuming stops for longer in any busy group or queue',
    parseDurationSeconds,
  )
  .option('--row <name...>', 'with --cluster or --program: run only these rows of the table, such as "master killed"')
  .option('--namesrv-target <list>', 'a different target for NameServers, and controllers embedded in them')
  .option('--controller-target <list>', 'a different target for standalone controllers')
  .option('--broker-target <list>', 'a different target for brokers')
  .addOption(
    new Option(
      '--client-target <client>',
      "also use a published client in the compatibility tables, alongside Switchlab's own",
    ).choices(stockClientNames),
  )
  .option(
    '--guest <target>',
    'second implementation: also run the scenarios tagged @mixed, which have both in one group',
  )
  .option(
    '--profile <name>',
    'timings: compressed, tuned or documented (default: by target). On a busy machine, documented is the most reliable',
  )
  .option(
    '--fixes [ids]',
    'apply the fixes of known issues to an Apache release or distribution; "patches" for only the source patches (default: all that apply)',
  )
  .option('--access-control', 'enable access control on the brokers, and give every client credentials')
  .option(
    '--tags <expression>',
    'only scenarios with these tags, such as @guide, @quick or "@CTL-CMP-07 or @regression"',
  )
  .option('--seed <number>', 'random seed for the messages and the timing of faults', parsePositiveInteger, 1)
  .option(
    '--parallel <workers>',
    'scenarios to run in parallel (default: one per CPU, plus five with the reference server)',
    parsePositiveInteger,
  )
  .option(
    '--shard <i/n>',
    `run one of n parts, such as 1/4, and merge them later: ${switchlabCommand('report', 'merge')}`,
    parseShard,
  )
  .option('--name <run>', 'name of the run (default: time and target; the newest 20 runs with default names are kept)')
  .option(
    '--resume <run>',
    'continue an interrupted run with its own options: run only the scenarios that have no result',
  )
  .option(
    '--fail-on <conditions>',
    'new: exit with 1 only for failures that the baseline does not have. loss: also for any lost message that the settings protect. Or new,loss',
    parseGateConditions,
  )
  .option(
    '--baseline <run>',
    'compare with this run of yours, or this release (default: the nearest release with published results)',
  )
  .option(
    '--known-failing <file>',
    'excuse the failures that the known issues in this file explain. matrix/known-failing has a file for each published release',
  )
  .addOption(
    new Option('--simulated', "run Apache's servers in one JVM with simulated time; needs JDK 25").conflicts([
      'guest',
      'namesrvTarget',
      'controllerTarget',
      'brokerTarget',
      'clientTarget',
      'program',
      'cluster',
      'accessControl',
      'labDefect',
      'planted',
      'trackRecord',
    ]),
  )
  .addOption(
    new Option(
      '--dry-run',
      'check the steps and the files that they name, and list the scenarios, without starting a server',
    ).conflicts(['resume', 'planted', 'trackRecord']),
  )
  .option('--no-confirm', 'do not run failed and inconclusive scenarios a second time')
  .option('--no-endings', 'skip the restarts and failovers of the final audit')
  .addOption(
    new Option('--ending <name>', 'give every scenario this ending, to repeat a part of a larger run')
      .choices(endingChoices)
      .conflicts(['endings', 'planted', 'trackRecord']),
  )
  .option('--verbose', 'print a line for each scenario, and at the end every failure, table and note')
  .option(
    '--json',
    `print report.json at the end, and everything else on standard error: ${silentCommandLine('conformance', '--json')}`,
  )
  .helpOption('-h, --help')
  .addOption(
    new Option(
      '--lab-defect <name>',
      'inject a known defect into the reference server (upper case) or Apache RocketMQ, to check that the tests detect it',
    )
      .choices([...labDefectNames, ...apacheDefectNames])
      .hideHelp(),
  )
  .addOption(
    new Option(
      '--planted [names]',
      'mutation test: run features on the reference server, or on an Apache --target, with planted defects, each of which must be detected. "guide", a setting or a statement selects violations of the deployment guide. "mutants" or "mutants:COUNT" draws mutants with --seed',
    ).hideHelp(),
  )
  .addOption(
    new Option(
      '--track-record [ids]',
      'run the scenarios of known issues on an affected and a fixed release, and record the results (default: issues without a recorded result). With --fixes: three times with and without each fix',
    ).hideHelp(),
  )
  .addHelpText(
    'after',
    `
Exit codes:
  0  every scenario passed, is not supported, or failed as --known-failing or --fail-on new expects
  1  a scenario failed, even with a known issue, or your cluster or program lost messages
  2  a scenario was inconclusive, none could run, or --cluster had no --target
  3  a usage or setup error, or an invalid feature file`,
  );

groupOptionsInHelp(conformanceProgram, {
  'Common options': '--target --tags --simulated --name --resume --dry-run --verbose --json',
  'Your own cluster': '--cluster --row --site --host --hosts-by-folder --without',
  'Your own program': '--program --load --feed --grpc --max-duplicates --max-outage --max-queue-outage',
  'Continuous integration': '--fail-on --baseline --known-failing --shard',
  'Other servers and clients':
    '--fixes --guest --namesrv-target --controller-target --broker-target --client-target --access-control',
});
