import path from 'node:path';
import { switchlabCommand } from '../base/text/own-command.ts';
import { projectRoot } from '../base/paths/project-root.ts';
import { samplePath } from '../base/paths/user-folder.ts';
import { helpColumns, silentCommandLine } from './program.ts';
import { tableLines } from '../base/text/table.ts';
import type { EntryPoint } from '../base/paths/entry-points.ts';

/** One subcommand of `switchlab`. Each also has an npm script of the same name. */
export interface SwitchlabCommand {
  readonly name: string;
  /** The module that runs the command. */
  readonly script: EntryPoint;
  readonly about: string;
  /** Example arguments, each with a description. Empty if the command's own help has examples. */
  readonly examples: readonly Example[];
  /** True if the command does not support `--help`. */
  readonly mute?: true;
}

type Example = readonly [line: string, what: string, output?: 'for programs'];

const bin = 'reference-impl/bin';
/** Returns a sample's path relative to the working folder, against which servers resolve their files. */
const sample = (file: string) => path.relative(process.cwd(), path.join(projectRoot, 'configs/samples', file));

const main: readonly SwitchlabCommand[] = [
  {
    name: 'conformance',
    script: 'tools/cli/conformance.ts',
    about: 'tests a release, or a server of your own, against the documentation',
    examples: [
      ['--target 5.5.1 --tags @guide', 'the deployment guide, on a release of Apache RocketMQ'],
      ['', 'all features, on the reference server'],
      ['features/compatibility', 'the compatibility table of old and new releases'],
      ['features/compatibility --target 5.5.1,4.9.7', 'the same, on releases of Apache RocketMQ'],
      ['--target my-target.yaml --tags @CTL-CMP-07', 'one statement, on a server of your own'],
      ['rolling-restart --seed 7', 'one scenario, by the id that a failure prints'],
    ],
  },
  {
    name: 'matrix',
    script: 'tools/cli/matrix.ts',
    about: 'fills the compatibility table for every pair of an old and a new release',
    examples: [
      ['--old 4.9.7 --new 5.5.1 --no-reference', "the guide's table, on these releases only"],
      ['--old 4.9.7 --new 5.5.1 --known-failing known-failing.txt', 'accept the known issues in your file'],
      ['--old 5.3.3 --new 5.5.1', 'the stages of a rolling upgrade, with a failover each way'],
      ['--old 4.9.7 --new 5.3.3,5.5.1 --budget 10m', 'the best coverage that fits in ten minutes'],
    ],
  },
  {
    name: 'rehearse',
    script: 'tools/cli/rehearse.ts',
    about: 'tries an upgrade on copies of your files and data, and writes a runbook',
    examples: [
      [
        'conf/ --from 4.9.7 --to 5.5.1 --dry-run',
        `every step, without starting anything. Try ${samplePath('production-4.9')}`,
      ],
      ['conf/ --goal nameservers --from 4.9.7 --to 5.5.1 --dry-run', 'the same for another goal'],
      ['conf/ --from 4.9.7 --to 5.5.1', 'your cluster, on real Apache releases'],
      ['conf/ --controller new/*.conf --from 4.9.7 --to 5.5.1', 'migrate to controller mode, on real Apache releases'],
      ['conf/ --from 4.9.7 --to 5.5.1 --store a-0.conf=copy/store', 'with a copy of a store'],
    ],
  },
];

const operating: readonly SwitchlabCommand[] = [
  {
    name: 'doctor',
    script: 'tools/cli/doctor.ts',
    about: 'finds errors in configuration files, or in a running cluster',
    examples: [
      [`${samplePath('production')} --version 5.5.1`, 'a sample: the files of all machines in one folder'],
      ['collected/ --version 5.5.1 --hosts-by-folder', 'a folder for each machine: collected/mq-1/broker.conf'],
      ['--namesrv n.conf --broker a-0.conf --version 5.5.1', 'single files'],
      ['conf/ --version 5.5.1 broker=5.1.0', 'a different release for each role'],
      ['conf/ --version 5.5.1 --store a-0.conf=/data/rocketmq/store', 'also check the identity and epochs in a store'],
      ['--live 127.0.0.1:9876 --version 5.5.1', 'a running cluster, read-only'],
      ['conf/ --version 5.5.1 --format sarif > doctor.sarif', 'for code scanning', 'for programs'],
    ],
  },
  {
    name: 'releases',
    script: 'tools/cli/releases.ts',
    about: 'gives the hazards of each release for your files, and their remedies',
    examples: [
      [`${samplePath('production')} --from 5.5.1`, 'a sample'],
      ['conf/ --from 4.9.7 --json', 'JSON output', 'for programs'],
    ],
  },
  {
    name: 'follow',
    script: 'tools/cli/follow.ts',
    about: 'guides you through a real upgrade, using the runbook of its rehearsal',
    examples: [
      ['runbook/ --live 127.0.0.1:9876', 'shows the next command, and detects when it is done'],
      ['runbook/ --back', 'prints the rollback from the current step'],
    ],
  },
  {
    name: 'watch',
    script: 'tools/cli/watch.ts',
    about: 'shows what happens in a running cluster: masters, in-sync replicas, sends',
    examples: [
      ['127.0.0.1:9876', 'a live view; in a pipe, one line per event'],
      ['127.0.0.1:9876 --probe TopicTest', 'also send and read one message per second'],
      ['127.0.0.1:9876 --json', 'JSON output', 'for programs'],
    ],
  },
  {
    name: 'explain',
    script: 'tools/cli/explain.ts',
    about: 'analyzes logs or pasted lines: what is wrong, and why the master changed',
    examples: [
      ['logs/', 'logs of brokers, controllers and NameServers, a folder for each machine'],
      ['logs/ --version 5.5.1', 'with the release, more of its known issues are recognized'],
      ['logs/ --json', 'JSON output', 'for programs'],
    ],
  },
  {
    name: 'convert',
    script: 'tools/cli/convert.ts',
    about: 'migrates a DLedger group and its messages to controller mode',
    examples: [
      ['a-0/store a-1/store a-2/store --to new --conf new.conf', 'the stopped stores of a whole group'],
      ['/data/store --line', 'on each machine: print a one-line summary of its log'],
      ['/data/store --to /data/new --lines group.txt', 'then on each machine, with the summaries of all members'],
      ['/data/store --lines group.txt --in-place', 'the same, if the disk is nearly full'],
    ],
  },
];

const testing: readonly SwitchlabCommand[] = [
  {
    name: 'campaign',
    script: 'tools/cli/campaign.ts',
    about: 'looks for data loss by injecting random faults',
    examples: [
      ['--for 10m', 'on the reference server'],
      ['--target apache:5.5.1 --for 2h --seed 7', 'on a release of Apache RocketMQ'],
      ['--conf conf/ --for 1h', 'with your settings: measures data loss and downtime'],
      ['--conf conf/ --against other-conf/ --for 1h', 'compares two configurations'],
    ],
  },
  {
    name: 'bisect',
    script: 'tools/cli/bisect.ts',
    about: 'finds the first release on which a scenario fails',
    examples: [
      ['my.feature:8', 'from 5.0.0 on'],
      ['my.feature:8 --from 5.3.0 --to 5.5.1', 'between two releases'],
      ['my.feature:8 --times 9', 'for a race condition: up to 9 runs'],
    ],
  },
  {
    name: 'drill',
    script: 'tools/cli/drill.ts',
    about: 'crash test: kills a broker under load and looks for lost messages',
    examples: [
      ['--moments 50', '50 kills of the reference broker'],
      ['--target apache:5.5.1 --moments 10 --seed 3', 'a release of Apache RocketMQ, with a different seed'],
    ],
  },
  {
    name: 'report',
    script: 'tools/cli/report.ts',
    about: 'compares, merges and shows the results of runs',
    examples: [
      ['compare before after', 'what has changed between the runs named before and after'],
      ['merge shard-1 shard-2 --name whole', 'merge two shards into one report'],
    ],
  },
  {
    name: 'requirements',
    script: 'tools/cli/requirements.ts',
    about: 'lists the documented statements and the scenarios that test them',
    examples: [
      ['', 'count them; exit code 1 if one has neither a scenario nor a reason'],
      ['--verbose', 'list them all'],
      ['--json', 'JSON output', 'for programs'],
    ],
  },
  {
    name: 'list',
    script: 'tools/cli/list.ts',
    about: 'lists the names that other commands accept',
    examples: [
      ['targets', 'what can be tested'],
      ['steps controller', 'steps for your own feature files, filtered by a word'],
      ['plans --json', 'JSON output', 'for programs'],
    ],
  },
];

const running: readonly SwitchlabCommand[] = [
  {
    name: 'cluster',
    script: 'tools/cli/cluster.ts',
    about: 'starts and stops local clusters',
    examples: [
      ['up', 'a NameServer with an embedded controller, and two brokers'],
      ['up --name orders --json', 'a second cluster, on free ports, for a test in any language', 'for programs'],
      ['up production --target apache:5.5.1', 'three controllers and three brokers of Apache RocketMQ'],
      ['up nameservers/three-controllers brokers/controller-mode', 'a cluster made of parts'],
      ['status', 'processes, current masters, in-sync replicas'],
      ['kill master', 'kill the master to trigger a failover'],
      ['down', 'stop it and remove its data'],
    ],
  },
  {
    name: 'clients',
    script: 'tools/cli/clients.ts',
    about: "tries the features of Apache's Java clients on a cluster that `cluster up` has started",
    examples: [
      ['', 'every feature that the cluster supports'],
      ['transaction timer --failover', 'two features, during a failover'],
    ],
  },
  {
    name: 'mqadmin',
    script: `${bin}/mqadmin.ts`,
    about: "administers a cluster with RocketMQ's mqadmin commands",
    examples: [
      ['', 'all its commands'],
      ['help getSyncStateSet', 'the options of one command'],
      ['clusterList -n 127.0.0.1:9876', 'the brokers of a cluster, and which are masters'],
    ],
    mute: true,
  },
  {
    name: 'mqnamesrv',
    script: `${bin}/mqnamesrv.ts`,
    about: 'runs the reference NameServer',
    examples: [[`-c ${sample('namesrv.conf')}`, 'with an embedded controller; ROCKETMQ_HOME must be set']],
  },
  {
    name: 'mqcontroller',
    script: `${bin}/mqcontroller.ts`,
    about: 'runs the reference controller',
    examples: [[`-c ${sample('production/controller-1.conf')}`, 'ROCKETMQ_HOME must be set']],
  },
  {
    name: 'mqbroker',
    script: `${bin}/mqbroker.ts`,
    about: 'runs the reference broker',
    examples: [
      [`-c ${sample('broker-0.conf')}`, 'ROCKETMQ_HOME must be set'],
      ['-m', 'the important settings, and their defaults'],
    ],
  },
];

const developing: readonly SwitchlabCommand[] = [
  {
    name: 'bench',
    script: 'tools/cli/bench.ts',
    about: 'measures throughput, start-up time and failover time',
    examples: [
      ['send', 'messages per second, latency, CPU'],
      ['failover --target apache:5.5.1', 'a release of Apache RocketMQ'],
    ],
  },
  {
    name: 'simulate',
    script: 'reference-impl/simulation/controllers/run.ts',
    about: 'tests the reference controllers under simulated faults',
    examples: [
      ['--schedules 10000', 'more fault schedules'],
      ['--seed 4711 --schedules 1', 'repeat one schedule'],
    ],
  },
];

const others = [...operating, ...testing, ...running];
const named = (...names: string[]) => names.map((name) => others.find((command) => command.name === name)!);

/** The commands that the overview describes, by heading. It only names the rest, and omits those of developers. */
export const describedCommands = { 'Start here': main, 'Also useful': named('doctor', 'cluster', 'list') } as const;

export const userCommands: readonly SwitchlabCommand[] = [...main, ...others];

export const switchlabCommands: readonly SwitchlabCommand[] = [...userCommands, ...developing];

export function renderExamples({ name, examples }: SwitchlabCommand): string {
  const lines = examples.map(([line, what, output]) => {
    return [output === undefined ? switchlabCommand(name, line) : silentCommandLine(name, line), what] as const;
  });
  const width = Math.max(...lines.map(([line]) => line.length));
  const isWide = lines.some(([, what]) => width + what.length + 4 > helpColumns);
  const shown = isWide ? lines.map(([line, what]) => `  ${line}\n      ${what}`) : tableLines(lines, { indent: '  ' });
  return ['', 'Examples:', ...shown].join('\n');
}
