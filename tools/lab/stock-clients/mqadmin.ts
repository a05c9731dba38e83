import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { changedTopic } from '../audit/changed-entries.ts';
import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { assertBrokerIds } from '../targets/support.ts';
import type { Trial } from '../trial/trial.ts';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { hostsOf } from './hosts.ts';
import { type JavaClient, prepareJavaClient } from './java-client.ts';
import { writeToolsAccount } from '../access/tools-account.ts';
import { differences, type PairFacts, toolCommands } from './mqadmin-output.ts';

interface ToolsOptions {
  readonly trial: Trial;
  readonly client: JavaClient;
  /** ROCKETMQ_HOME with an account, null without one. */
  readonly home: string | null;
}

const version = '5.3.3';
const mainClass = 'org.apache.rocketmq.tools.command.MQAdminStartup';
/** A command computes for half a second and then takes several to shut its client down. */
const commandDeadlineMs = 45_000;
const againMs = 60_000;

/** The mqadmin of a release, asked about the group of a trial. */
export class StockTools {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * One JVM for each command, all at once: they wait more than they compute. Those that failed are asked again, one by one:
   * a tool gives up on its own requests after 3 s, which a busy machine can make it wait. Exit codes say nothing, so the
   * texts are checked; they are in the evidence. The group: two in controller mode, both in the SyncStateSet; its traffic is
   * stopped. Throws `ConditionFailure` with the differences, `Unsupported` for releases whose answers this mqadmin does not
   * read.
   */
  async tellHowThingsAre(): Promise<void> {
    const trial = this.#trial;
    assertBrokerIds(trial.options.targets, `mqadmin ${version}`);
    const client = await prepareJavaClient(version);
    await trial.traffic.stop();
    // Not in the evidence: it has a secret.
    await using home = await temporaryFolder();
    const { account } = trial.cluster.plan;
    if (account !== null) writeToolsAccount(account, home.path);
    const options = { trial, client, home: account === null ? null : home.path };
    const facts = await factsOf(options);
    const commands = Object.keys(toolCommands(facts));
    const wrong = await Promise.all(commands.map((command) => ask(command, facts, options)));
    for (const command of commands.filter((_, i) => wrong[i] !== '')) {
      const look = async () => ask(command, await factsOf(options), options);
      await until(`mqadmin ${command} prints the actual state`, look, (text) => text === '', { deadlineMs: againMs });
    }
    trial.observe('tools', true, `mqadmin ${version}: ${commands.join(', ')} print the actual state`);
  }
}

/** Where a command prints something else than is so; '' when it does not. */
async function ask(command: string, facts: PairFacts, { trial, client, home }: ToolsOptions): Promise<string> {
  const folder = trial.options.evidenceFolder;
  const known = toolCommands(facts)[command]!;
  const run = {
    mainClass,
    args: [command, '-n', trial.cluster.addresses('namesrv').join(';'), ...known.args],
    folder: path.join(folder, 'mqadmin', command),
    hosts: hostsOf(trial.cluster),
  };
  const { stdout, stderr } = await client.output(run, commandDeadlineMs, home);
  writeFileSync(path.join(folder, `mqadmin-${command}.txt`), stdout + stderr);
  return differences(stdout, known).join('\n  ');
}

async function factsOf({ trial }: ToolsOptions): Promise<PairFacts> {
  const { cluster, group, operator } = trial;
  const master = await trial.master();
  const slave = cluster.replicas(group).find((replica) => replica !== master)!;
  const controller = cluster.plan.servers.find(({ role }) => role === 'controller')!;
  const configured = (server: PlannedServer, key: string) => String(cluster.configOf(server)[key]);
  // Ids were given in the order of starting.
  const replica = (server: PlannedServer) => ({ address: addressOf(server), controllerId: server.member!.index + 1 });
  const { epochList, maxOffset } = await operator.brokerEpoch(addressOf(master));
  const topicName = trial.traffic.topic;
  // A new master that had the topic from its log alone made it with another number of queues.
  const [queues] = (await operator.topicRoute(topicName)).queueDatas;
  const { readQueueNums, writeQueueNums } = queues!;
  const sets = await operator.syncStateSet(addressOf(controller), [group]);
  return {
    clusterName: configured(master, 'brokerClusterName'),
    group,
    master: replica(master),
    slave: replica(slave),
    // The reference takes after 5.3.3, and a target that does not say so is asked to be like it.
    version: master.target.rocketmq ?? version,
    topic: { topicName, readQueueNums, writeQueueNums },
    otherTopics: [changedTopic],
    // That of the consumer of the lab.
    consumerGroups: ['CG_reader'],
    controllerGroup: configured(controller, 'controllerDLegerGroup'),
    controllerAddress: addressOf(controller),
    syncStateSetEpoch: sets.get(group)!.syncStateSetEpoch,
    epochs: epochList,
    maxOffset,
  };
}
