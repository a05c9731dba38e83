import { readToolsAccount } from '../lab/access/tools-account.ts';
import { injectServerFault, findServerProcess, clearServerFaults } from '../lab/local-cluster/faults.ts';
import {
  type ClusterName,
  clusterNameOption,
  readLocalCluster,
  type LocalCluster,
  clusterFolder,
} from '../lab/local-cluster/state.ts';
import { fetchGroupStates } from '../lab/local-cluster/status.ts';
import { SetupError } from '../base/errors.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import { until } from '../base/waiting/until.ts';
import { readProfile } from '../lab/settings/profile.ts';
import { type ClientFeature, clientFeatures, runClientFeatures } from '../lab/stock-clients/feature-run.ts';
import { runWithExitCode, createCommandParser } from './program.ts';
import { exitCodeOf, type Verdict } from '../base/verdict.ts';
import { tableLines } from '../base/text/table.ts';
import { type CommandResult, resultText } from '../base/text/result.ts';

interface Options {
  readonly name?: string;
  readonly failover?: true;
  readonly messages: string;
}

const names = Object.keys(clientFeatures) as ClientFeature[];
const perSecond = 50;

const featureLines = () =>
  tableLines(
    names.map((name) => [name, clientFeatures[name]]),
    { indent: '  ' },
  );

const program = createCommandParser('clients')
  .description("Sends and consumes through Apache's own Java clients, on a cluster that `cluster up` has started.")
  .argument('[features...]', 'features to test (default: all that the cluster supports)')
  .option('--name <name>', 'name of the cluster')
  .option('--failover', 'kill a master when half of the messages are sent, and start it again')
  .option('--messages <count>', `messages per feature, sent at ${perSecond} per second`, '200')
  .addHelpText(
    'after',
    () => `\nFeatures:\n${featureLines().join('\n')}
\nUse --failover with allAckInSyncStateSet=true, as in the topology every-feature. Without it, a failover may lose messages by design.
\nExit codes: 0 every feature works, 1 a feature does not work, 2 the test did not finish, 3 usage or setup error.`,
  )
  .action((features: string[], options: Options) => runWithExitCode(() => run(features, options)));

async function run(typed: readonly string[], { failover, messages, ...options }: Options): Promise<number> {
  const name = options.name ?? null;
  const cluster = readLocalCluster(name);
  if (cluster === null) {
    const up = switchlabCommand('cluster', `up every-feature --proxy${clusterNameOption(name)}`);
    throw new SetupError(`No such cluster is up. Start one with \`${up}\`.`);
  }
  const addresses = (wanted: string) =>
    cluster.processes
      .flatMap(({ servers }) => servers)
      .flatMap(({ role, address }) => (role === wanted ? [address] : []));
  const [proxyAddr = ''] = addresses('proxy');
  const features =
    typed.length > 0 ? typed.map(parseFeatureName) : names.filter((name) => proxyAddr !== '' || !needsProxy(name));
  const lacking = proxyAddr === '' ? features.filter(needsProxy) : [];
  if (lacking.length > 0) throw new SetupError(`${lacking.join(', ')}: this needs a cluster started with --proxy.`);
  if (!/^[1-9]\d{0,5}$/.test(messages))
    throw new SetupError(`--messages ${messages}: expected a number from 1 to 999999.`);
  const allWork = await runClientFeatures({
    features,
    namesrvAddr: addresses('namesrv').join(';'),
    proxyAddr,
    account: readToolsAccount(clusterFolder(name)),
    messages: Number(messages),
    perSecond,
    loseServer: failover ? () => loseMaster(name, cluster) : null,
    say: console.log,
  });
  const others = names.filter((name) => !features.includes(name));
  const result: CommandResult & Verdict = {
    outcome: allWork ? 'passed' : 'failed',
    verdict: allWork
      ? `Every tested feature works on ${cluster.target}.`
      : `A feature marked above does not work on ${cluster.target}.`,
    notTested: [...(others.length === 0 ? [] : [others.join(', ')]), ...(failover ? [] : ['a failover (--failover)'])],
    next: allWork
      ? ['Test your own program while servers fail:', switchlabCommand('conformance', '--program COMMAND')]
      : [`Read the logs of the servers in ${clusterFolder(name)}.`],
  };
  console.log(`\n${resultText(result, process.stdout)}`);
  return exitCodeOf(result);
}

function parseFeatureName(typed: string): ClientFeature {
  const found = names.find((name) => name === typed);
  if (found === undefined) throw new SetupError(`There is no feature "${typed}". Features: ${names.join(', ')}.`);
  return found;
}

function needsProxy(feature: ClientFeature): boolean {
  return feature.startsWith('grpc-');
}

async function loseMaster(name: ClusterName, cluster: LocalCluster): Promise<void> {
  const { deadlines } = readProfile(cluster.profile);
  const [first] = await fetchGroupStates(cluster);
  const killed = await findServerProcess(cluster, 'master', first?.group);
  await injectServerFault(name, killed, 'killed');
  console.log(`${killed.name} was master, and was killed`);
  const poll = async () => (await fetchGroupStates(cluster))[0]?.master ?? null;
  const next = await until('another broker is master', poll, (master) => master !== null && master !== killed.name, {
    deadlineMs: deadlines.switch,
  });
  console.log(`${next} is master`);
  await clearServerFaults(name, killed.name, deadlines.ready);
  console.log(`${killed.name} is back`);
}

await program.parseAsync();
