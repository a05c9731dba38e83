import type { Command } from 'commander';
import { availableParallelism } from 'node:os';
import { type CommandResult, resultText } from '../base/text/result.ts';
import { countWithNoun } from '../base/text/units.ts';
import { parsePositiveInteger } from './options/arguments.ts';
import { createCommandParser, printError } from './program.ts';
import { exitWhenInterrupted } from '../lab/machine/interrupts.ts';
import { prepareTargets } from '../lab/cluster/prepare-targets.ts';
import { resolveTargets } from '../lab/targets/resolve-targets.ts';
import { parseTargets, type Targets } from '../lab/targets/targets.ts';
import { useWatchedScratchFolder } from '../lab/machine/watcher.ts';
import { benchBoot } from '../suite/bench/boot-bench.ts';
import { benchClients } from '../suite/bench/clients-bench.ts';
import { benchFailover } from '../suite/bench/failover-bench.ts';
import { benchGrowth } from '../suite/bench/growth-bench.ts';
import { benchSend } from '../suite/bench/send-bench.ts';

const targetForms = 'reference, apache:latest, apache:5.5.1 …';

const program = createCommandParser('bench').description(
  'Measures throughput, start-up time and failover time, to compare releases.',
);

program.hook('postAction', (_, command) => {
  const { target, beside } = command.opts<Pick<FailoverArguments, 'target' | 'beside'>>();
  const canAlternate = command.options.some(({ long }) => long === '--beside');
  const result: CommandResult = {
    verdict: `The ${command.name()} benchmark is complete. Its figures are above.`,
    evidence: [
      `Measured: ${[target, beside ?? []].flat().join(' and ')}, on ${countWithNoun(availableParallelism(), 'core')}.`,
    ],
    notTested: ['your hardware, network and settings'],
    next: [
      beside === undefined
        ? `Compare it with another release on this machine, with ${canAlternate ? '--beside' : '--target'}.`
        : 'Repeat the run on an idle machine before you rely on a difference.',
    ],
  };
  console.log(`\n${resultText(result, process.stdout)}`);
});

function measurement(name: string, description: string): Command {
  return program.command(name).description(description).option('--target <list>', targetForms, 'reference');
}

async function prepared(target: string): Promise<Targets> {
  const targets = parseTargets(await resolveTargets(target));
  await prepareTargets(targets.all);
  const { name, version } = targets.new;
  console.log(
    `${version}${name.startsWith('apache') ? ", with Switchlab's JVM options: 256 MiB heap, C1 compiler only" : ''}`,
  );
  return targets;
}

measurement('send', 'messages/s, latency and CPU time per message, and their ratio to a naive server')
  .option('--in-flight <number>', 'number of sends in flight', parsePositiveInteger, 256)
  .action(async ({ target, inFlight }: { target: string; inFlight: number }) => {
    await using _scratch = await useWatchedScratchFolder();
    await benchSend(await prepared(target), inFlight);
  });

measurement('boot', 'start-up time of each process, and time until a master and its slave are in sync').action(
  async ({ target }: { target: string }) => {
    await using _scratch = await useWatchedScratchFolder();
    await benchBoot(await prepared(target));
  },
);

measurement('growth', "a broker's resource use by number of topics, number of connections and log size").action(
  async ({ target }: { target: string }) => {
    await using _scratch = await useWatchedScratchFolder();
    await benchGrowth(await prepared(target));
  },
);

measurement('clients', "messages/s and CPU time per message of Apache's Java client and of the server")
  .option('--beside <list>', 'second target, measured alternately with the first')
  .option('--rounds <number>', 'number of measurements per target', parsePositiveInteger, 3)
  .action(async ({ target, beside, rounds }: Pick<FailoverArguments, 'target' | 'beside'> & { rounds: number }) => {
    await using _scratch = await useWatchedScratchFolder();
    await benchClients({ targets: await preparedAll(target, beside), rounds });
  });

async function preparedAll(target: string, beside?: string): Promise<Targets[]> {
  const targets: Targets[] = [];
  for (const list of [target, ...(beside === undefined ? [] : [beside])])
    targets.push(parseTargets(await resolveTargets(list)));
  for (const { all } of targets) await prepareTargets(all);
  return targets;
}

program
  .command('failover')
  .description('time from the loss of a master to the first accepted write')
  .option('--target <list>', targetForms, 'reference')
  .option('--beside <list>', 'second target, measured in the same run')
  .option('--profile <name>', 'documented or compressed', 'documented')
  .option('--runs <number>', 'number of master failures of each kind', parsePositiveInteger, 10)
  .action(async ({ target, beside, profile, runs }: FailoverArguments) => {
    await using _scratch = await useWatchedScratchFolder();
    await benchFailover({ targets: await preparedAll(target, beside), profile, runs });
  });

interface FailoverArguments {
  readonly target: string;
  readonly beside?: string;
  readonly profile: string;
  readonly runs: number;
}

exitWhenInterrupted();
try {
  await program.parseAsync();
} catch (thrown) {
  printError(thrown);
}
