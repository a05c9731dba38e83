import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { assertBrokerIdsSupported } from '../targets/support.ts';
import type { Trial } from '../trial/trial.ts';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { clusterHostsFileText } from './hosts.ts';
import { type JavaClient, prepareJavaClient } from './java-client.ts';
import { writeToolsAccount } from '../access/tools-account.ts';
import { mqadminOutputDifferences, type BrokerPairState, mqadminCommands } from './mqadmin-output.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';

interface ToolsOptions {
  readonly trial: Trial;
  readonly client: JavaClient;
  /** A ROCKETMQ_HOME that holds the account, or null without access control. */
  readonly home: string | null;
}

const version = '5.3.3';
const mainClass = 'org.apache.rocketmq.tools.command.MQAdminStartup';
/**
 * The deadline for one mqadmin command. A command works for half a second and then takes several seconds to shut down
 * its client.
 */
const commandDeadlineMs = 45_000;
const againMs = 60_000;

/** Runs a release's mqadmin against the broker group of a trial. */
export class MqadminChecker {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Stops the traffic and checks the output of each command, because mqadmin's exit codes are meaningless. The group
   * must be a pair in controller mode with both brokers in the SyncStateSet.
   *
   * All commands run concurrently, one JVM each. Failed commands are retried one at a time, because mqadmin's 3 s
   * request timeout can expire on a busy machine. Throws `ConditionFailure` with the differences, or `Unsupported` for
   * releases whose responses this mqadmin cannot read.
   */
  async assertOutputMatchesCluster(): Promise<void> {
    const trial = this.#trial;
    assertBrokerIdsSupported(trial.options.targets, `mqadmin ${version}`);
    const client = await prepareJavaClient(version);
    await trial.traffic.stop();
    // This folder holds a secret, so it is kept out of the evidence.
    await using home = await temporaryFolder();
    const { account } = trial.cluster.plan;
    if (account !== null) writeToolsAccount(account, home.path);
    const options = { trial, client, home: account === null ? null : home.path };
    const facts = await readPairState(options);
    const commands = Object.keys(mqadminCommands(facts));
    const wrong = await Promise.all(commands.map((command) => checkCommandOutput(command, facts, options)));
    for (const command of commands.filter((_, i) => wrong[i] !== '')) {
      const look = async () => checkCommandOutput(command, await readPairState(options), options);
      await until(`mqadmin ${command} prints the actual state`, look, (text) => text === '', { deadlineMs: againMs });
    }
    trial.observe('tools', true, `mqadmin ${version}: ${commands.join(', ')} print the actual state`);
  }
}

/** Runs a command and returns how its output differs from the actual state, or '' if it matches. */
async function checkCommandOutput(
  command: string,
  facts: BrokerPairState,
  { trial, client, home }: ToolsOptions,
): Promise<string> {
  const folder = trial.options.evidenceFolder;
  const known = mqadminCommands(facts)[command]!;
  const run = {
    mainClass,
    args: [command, '-n', trial.cluster.addresses('namesrv').join(';'), ...known.args],
    folder: path.join(folder, 'mqadmin', command),
    hosts: clusterHostsFileText(trial.cluster),
  };
  const { stdout, stderr } = await client.output(run, commandDeadlineMs, home);
  writeFileSync(path.join(folder, `mqadmin-${command}.txt`), stdout + stderr);
  return mqadminOutputDifferences(stdout, known).join('\n  ');
}

async function readPairState({ trial }: ToolsOptions): Promise<BrokerPairState> {
  const { cluster, group, operator } = trial;
  const master = await trial.master();
  const slave = cluster.replicas(group).find((replica) => replica !== master)!;
  const controller = cluster.plan.servers.find(({ role }) => role === 'controller')!;
  const configured = (server: PlannedServer, key: string) => String(cluster.configOf(server)[key]);
  // Broker ids were assigned in start order.
  const replica = (server: PlannedServer) => ({
    address: plannedAddress(server),
    controllerId: server.member!.index + 1,
  });
  const { epochList, maxOffset } = await operator.brokerEpoch(plannedAddress(master));
  const topicName = trial.traffic.topic;
  // A new master that recreated the topic from its log may have a different number of queues.
  const [queues] = (await operator.topicRoute(topicName)).queueDatas;
  const { readQueueNums, writeQueueNums } = queues!;
  const sets = await operator.syncStateSet(plannedAddress(controller), [group]);
  return {
    clusterName: configured(master, 'brokerClusterName'),
    group,
    master: replica(master),
    slave: replica(slave),
    // A target that declares no release is expected to behave like 5.3.3, as the reference does.
    version: master.target.rocketmq ?? version,
    topic: { topicName, readQueueNums, writeQueueNums },
    otherTopics: [changedTopicName],
    // The group of the lab's own consumer.
    consumerGroups: ['CG_reader'],
    controllerGroup: configured(controller, 'controllerDLegerGroup'),
    controllerAddress: plannedAddress(controller),
    syncStateSetEpoch: sets.get(group)!.syncStateSetEpoch,
    epochs: epochList,
    maxOffset,
  };
}
