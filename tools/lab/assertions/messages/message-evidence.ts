import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import { acknowledgedOf, type MessageEvidence, type LossWindow, missingMessages } from '../../check/checker.ts';
import type { Delivery } from '../../check/ledger.ts';
import { ConditionFailure, Inconclusive, NotYet } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { faultFreePeriodsOf } from './fault-free-periods.ts';
import { certainlyMissing } from './certain-loss.ts';
import { inSyncReplicaLogs } from '../replication/member-logs.ts';

export interface MasterRead {
  readonly master: string;
  readonly address: string;
  readonly readable: readonly Delivery[];
}

export interface MasterReadResult extends MasterRead {
  /** Keys of protected messages that are not readable and never will be. */
  readonly gone: ReadonlySet<string>;
  /** Present if the wait for missing messages ended because the machine was overloaded. */
  readonly overload?: Inconclusive;
}

/** The evidence from the ledger alone, without querying any server. Call it after the traffic has stopped. */
export function ledgerEvidence(trial: Trial, mayLose: readonly LossWindow[]): MessageEvidence {
  const { cluster, isElected, replicas, traffic } = trial;
  const { attempts } = traffic.ledger;
  const givesOutSafely = isElected && replicas.every((one) => isOn(cluster.configOf(one).allAckInSyncStateSet));
  const sources = { attempts, deliveries: traffic.given, mayLose, givesOutSafely, brokerAt: brokerNames(trial) };
  return { ...sources, readable: [], replicas: [], filtered: [], progress: [], calm: [] };
}

export async function fullEvidence(
  trial: Trial,
  ledger: MessageEvidence,
  { address, readable }: MasterRead,
): Promise<MessageEvidence> {
  const { traffic, operator, group } = trial;
  return {
    ...ledger,
    readable,
    progress: traffic.ledger.progress,
    calm: faultFreePeriodsOf(trial),
    filtered: traffic.filtered,
    filteredNow: await traffic.filteredBy({ operator, brokerName: group, brokerId: MASTER_ID, address }),
    replicas: await inSyncReplicaLogs(trial, acknowledgedOf(ledger.attempts, readable)),
  };
}

/**
 * Reads the master until it returns every protected message, a loss is certain, or the deadline has passed. Throws if the master could
 * never be read.
 */
export async function readUntilComplete(trial: Trial, ledger: MessageEvidence): Promise<MasterReadResult> {
  const seen: { last: MasterReadResult | null } = { last: null };
  // A master serves only what is confirmed, so the last messages may become readable a moment later.
  const countPending = async () => {
    const read = await readMaster(trial);
    const missing = missingMessages({ ...ledger, readable: read.readable });
    seen.last = { ...read, gone: await certainlyMissing(trial, read, missing) };
    return new Set(missing.map(({ key }) => key)).size - seen.last.gone.size;
  };
  try {
    const deadline = { ...trial.within('switch'), pollMs: 200 };
    await until('every acknowledged message is readable', countPending, (count) => count === 0, deadline);
  } catch (thrown) {
    if (seen.last === null) throw thrown;
    if (thrown instanceof Inconclusive) return { ...seen.last, overload: thrown };
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
  return seen.last!;
}

/**
 * Reads all messages of the traffic's topic from the master; none if it lacks the topic. Throws `NotYet` while no
 * running master is listed.
 */
export async function readMaster(trial: Trial): Promise<MasterRead> {
  const { cluster, operator, traffic, group } = trial;
  const { name: master, address } = await cluster.observer.master(group);
  if (cluster.process(master).state !== 'running') throw new NotYet(`The listed master, ${master}, is not running.`);
  const from = { topic: traffic.topic, brokerName: group, address, consumer: 'verdict' };
  const readable = await drainBroker(operator, from).catch((thrown: unknown) => {
    if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) return [];
    throw thrown;
  });
  return { master, address, readable };
}

/** Returns a function that maps a replica's announced, listening or current address to its name. */
export function brokerNames({ cluster, replicas }: Trial): (address: string) => string | undefined {
  const names = new Map(
    replicas.flatMap((server) => {
      const [{ announced, listens }] = server.ports;
      return [announced, listens, cluster.addressOf(server)].map((address) => [address, server.name] as const);
    }),
  );
  return (address) => names.get(address);
}
