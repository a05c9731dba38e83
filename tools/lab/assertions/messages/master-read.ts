import { existsSync } from 'node:fs';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { ignoreUnlessLabBug, NotYet } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { logFolder } from '../replication/replica-logs.ts';
import { keysOf, type Delivery } from '../../judge/history/ledger.ts';
import type { MasterStanding } from '../../judge/history/reading.ts';

export interface MasterReadResult {
  readonly name: string;
  readonly address: string;
  readonly readable: readonly Delivery[];
  readonly standing: MasterStanding;
  /**
   * The message keys in the master's commit log files. Null if no message was missing, or if the files may be
   * incomplete or cannot be parsed.
   */
  readonly logKeys: ReadonlySet<string> | null;
}

/**
 * Returns the master that the NameServers list or, if they still list a replaced master, its successor. Throws `NotYet`
 * if there is no master, or it is not running.
 */
export async function newestMaster(trial: Trial): Promise<{ readonly name: string; readonly address: string }> {
  const { cluster, group } = trial;
  const listed = await cluster.observer.master(group);
  const name = lastElected(trial) ?? listed.name;
  if (cluster.process(name).state !== 'running') throw new NotYet(`The master, ${name}, is not running.`);
  return name === listed.name ? listed : { name, address: cluster.addressOf(cluster.server(name)) };
}

/**
 * Reads all messages of the traffic's topic from the master; none if it lacks the topic. Call it after the producers
 * have stopped.
 */
export async function readMessagesFromMaster(trial: Trial): Promise<MasterReadResult> {
  const { cluster, operator, traffic, group } = trial;
  const { name, address } = await newestMaster(trial);
  const from = { topic: traffic.topic, brokerName: group, address, consumer: 'verdict' };
  const readable = await drainBroker(operator, from).catch((thrown: unknown) => {
    if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) return [];
    throw thrown;
  });
  const expected = keysOf([
    ...traffic.ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK'),
    ...traffic.given,
  ]);
  const logKeys = expected.isSubsetOf(keysOf(readable)) ? null : keysInBrokerLog(trial, cluster.server(name));
  return { name, address, readable, logKeys, standing: await checkMasterStanding(trial, name) };
}

/**
 * Determines whether a broker is still the master. This matters because a replaced master can lack its successor's
 * messages, or have messages that its successor lost.
 */
export async function checkMasterStanding(trial: Trial, name: string): Promise<MasterStanding> {
  const { cluster, group, controllers, isElected } = trial;
  if (!isElected) return 'confirmed';
  await cluster.observer.pollAll();
  const elected = lastElected(trial);
  if (elected !== name) return elected === undefined ? 'listed' : 'replaced';
  if (cluster.running('controller').length * 2 <= controllers.length) return 'confirmed';
  const record = await cluster.observer.record(group).catch(ignoreUnlessLabBug);
  return record?.masterAddress === cluster.addressOf(cluster.server(name)) ? 'confirmed' : 'listed';
}

function lastElected({ cluster, group, isElected, epochsSinceMs }: Trial): string | undefined {
  const history = cluster.observer.history.filter(({ atMs }) => atMs >= epochsSinceMs);
  return isElected ? masterTerms(history, group).at(-1)?.broker : undefined;
}

/**
 * The message keys in a broker's commit log files. Null if the files may be incomplete (transient store pool) or are in
 * DLedger format.
 */
export function keysInBrokerLog(
  trial: Trial,
  server: PlannedServer,
  fromOffset = 0,
  topic: string | null = trial.traffic.topic,
): Set<string> | null {
  const { transientStorePoolEnable, enableDLegerCommitLog } = trial.cluster.configOf(server);
  const folder = logFolder(trial, server);
  if (isSettingTrue(transientStorePoolEnable) || isSettingTrue(enableDLegerCommitLog) || !existsSync(folder))
    return null;
  return keysInCommitLog(folder, topic, fromOffset);
}
