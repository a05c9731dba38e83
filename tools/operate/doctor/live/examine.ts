import { setTimeout as delay } from 'node:timers/promises';
import type { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import { assertBrokerListAvailable, ClusterReader } from '../../../model/cluster/reader.ts';
import { type BrokerSnapshot, runsInControllerMode, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { SetupError } from '../../../base/errors.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment, inControllerMode } from '../../../model/deployment/deployment.ts';
import { diagnose, type Finding, findingKeysOf, findingLocations } from '../diagnose.ts';
import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { uncheckedServerItems } from './not-checked.ts';
import { uncheckedTextsForServer } from '../../../model/cluster/unchecked.ts';
import { toConfFile, type ReconstructedConf, reconstructConfs } from './running-files.ts';

export interface ExamineOptions {
  readonly client: ReadOnlyClient;
  readonly namesrvAddrs: readonly string[];
  /** Receives progress messages, such as the list of servers that are about to be contacted. */
  readonly say: (line: string) => void;
  /** The target release of an upgrade to check; null for none. */
  readonly to: string | null;
  /** Saves the live settings and returns each file's path; null to write nothing. */
  readonly save: ((files: readonly ReconstructedConf[]) => ReadonlyMap<ReconstructedConf, string>) | null;
  /** The user's own configuration files for these servers. Default: none. */
  readonly kept?: readonly ConfFile[];
  /** The time between the two polls. Default: `secondPollDelayMs`. */
  readonly pauseMs?: number;
}

export interface LiveClusterDiagnosis {
  readonly read: DeploymentReading;
  readonly findings: readonly Finding[];
}

/**
 * Returns how long to wait before the second poll, so that transient findings can clear. Controllers scan for dead
 * brokers every 5 s, and brokers register with NameServers every 30 s. Slaves check every 3 s whether to copy their
 * master's tables, and do so if the last copy is older than 10 s (older than a minute with fixed roles, since 5.0).
 */
export function secondPollDelayMs(findings: readonly Finding[], { brokers }: Snapshot): number {
  const placesBy = (name: string) => findings.filter(({ rule }) => rule.name === name).flatMap(findingLocations);
  const lacking = new Set(placesBy('copied-tables').map(({ path }) => path));
  if (brokers.some((broker) => lacking.has(broker.address) && copiesRarely(broker))) return 66_000;
  if (placesBy('registered-brokers').length > 0) return 33_000;
  return lacking.size > 0 ? 16_000 : 6000;
}

function copiesRarely(slave: BrokerSnapshot): boolean {
  const isOld = slave.release?.startsWith('4.') === true;
  return !isOld && !runsInControllerMode(slave) && slave.settings?.get('enableDLegerCommitLog') !== 'true';
}

/** Diagnoses a running cluster. A finding that could be transient counts only if a second poll confirms it. */
export async function examineLiveCluster(options: ExamineOptions): Promise<LiveClusterDiagnosis> {
  const { say } = options;
  const { reader, first } = await discover(options);
  const [refusing] = first.brokers.every(isRefusing) ? first.brokers : [];
  if (refusing !== undefined) {
    const account =
      'To authenticate as mqadmin does, set ROCKETMQ_HOME to a folder whose conf/tools.yml has an account.';
    throw new SetupError(
      `No broker returns its settings: ${refusing.address}, ${toPrintableLine(uncheckedTextsForServer(first.unchecked, refusing.address)[0]!)}. ${account}`,
    );
  }
  const now = deploymentOf(first, { ...options, save: null });
  const doubtful = diagnose(now).filter(({ about }) => about.harm === 'now');
  let seen = first;
  if (doubtful.length > 0) {
    const waitMs = options.pauseMs ?? secondPollDelayMs(doubtful, first);
    say(`Found a problem that may be transient: polling again in ${Math.ceil(waitMs / 1000)} s.`);
    await delay(waitMs);
    const second = await reader.poll();
    seen = { ...second, lasting: new Set(doubtful.flatMap(findingKeysOf)) };
  }
  const deployment = deploymentOf(seen, options);
  return {
    read: { deployment, clusters: [deployment], leftOut: uncheckedServerItems(seen, options.to) },
    findings: diagnose(deployment),
  };
}

/**
 * Polls the cluster for the first time, and returns the reader and its snapshot. The brokers of a group without a
 * master do not register with NameServers, so such a group and its controllers can be found only through the user's
 * files.
 */
async function discover({ client, namesrvAddrs, say, kept = [] }: ExamineOptions) {
  const elected = kept.filter((file) => file.role === 'broker' && inControllerMode(file));
  const groups = elected.flatMap((file) => file.given('brokerName')?.value.trim() ?? []);
  const pollWith = async (controllerAddrs: readonly string[]) => {
    const reader = new ClusterReader({ client, namesrvAddrs, controllerAddrs, groups, detail: 'full', announce: say });
    return { reader, first: await reader.poll() };
  };
  const listed = await pollWith([]);
  assertBrokerListAvailable(listed.first);
  const named = elected.flatMap((file) => file.text('controllerAddr').match(/[^\s;]+:\d+/g) ?? []);
  return listed.first.brokers.length > 0 || named.length === 0 ? listed : await pollWith(named);
}

function deploymentOf(running: Snapshot, { save, to, kept }: ExamineOptions): Deployment {
  const files = reconstructConfs(running, kept);
  const places = save?.(files);
  const confs = files.map((file) => toConfFile(file, places?.get(file) ?? file.server.address, to));
  return new Deployment(confs, [], [], [], running, kept);
}

const isRefusing = ({ unreachable, settings }: BrokerSnapshot) => unreachable === null && settings === null;
