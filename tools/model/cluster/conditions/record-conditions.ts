import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import { t } from '../../../base/text/language.ts';
import { type ConditionAnswer, no, type ConditionScope, unknown, yes } from './answer.ts';
import type { BrokerGroup } from '../groups.ts';
import { addressNamed, type ReplicasInfo, type Snapshot } from '../snapshot.ts';
import { respondingOrStopped, noRecordsAnswer } from './known.ts';

export function elected(
  { records }: Snapshot,
  { name, record, master }: BrokerGroup,
  { servers }: ConditionScope,
): ConditionAnswer {
  if (records === null) return noRecordsAnswer();
  if (!record?.masterAddress) return no(t`the controllers report no master of ${name}`);
  const actual = master?.name ?? record.masterAddress;
  if (servers === undefined || servers.includes(actual)) return yes;
  return no(t`the controllers report ${actual} as master of ${name}, not ${servers.join(t` or `)}`);
}

export function groupUnknown({ records, controllers }: Snapshot, { name, record }: BrokerGroup): ConditionAnswer {
  if (records === null) return noRecordsAnswer();
  const count = record === undefined ? 0 : record.inSyncReplicas.length + record.notInSyncReplicas.length;
  // Every controller must respond or be stopped: with several clusters, an unreachable controller could be another
  // leader that knows the group.
  return count === 0
    ? respondingOrStopped(controllers)
    : no(t`the controllers know ${count} of the brokers of ${name}`);
}

interface Subject {
  readonly record: ReplicasInfo;
  readonly addresses: readonly string[];
  readonly brokerId?: number;
}

/**
 * Builds a condition on the controllers' record of a group. The answer is unknown if there is no record. A `no` gives a
 * description of the record as its reason.
 */
const ofRecord =
  (holds: (subject: Subject) => boolean, text: (record: ReplicasInfo) => string = rolesText) =>
  (now: Snapshot, { name, record }: BrokerGroup, { servers = [], brokerId }: ConditionScope): ConditionAnswer => {
    if (now.records === null) return noRecordsAnswer();
    if (record === undefined) return unknown(t`the controllers do not know the group ${name}`);
    const addresses = servers.map((server) => addressNamed(now, server));
    return holds({ record, addresses, brokerId }) ? yes : no(text(record));
  };

function rolesText({ masterAddress, masterEpoch, inSyncReplicas, syncStateSetEpoch }: ReplicasInfo): string {
  const master = masterAddress ? `master ${masterAddress}` : 'no master';
  const members = inSyncReplicas.map(({ brokerAddress }) => brokerAddress).sort();
  return `the controllers have ${master} in epoch ${masterEpoch} and the SyncStateSet {${members.join(', ')}} in epoch ${syncStateSetEpoch}`;
}

function idsText(record: ReplicasInfo): string {
  const ids = replicasIn(record).map(
    ({ brokerId, brokerAddress, alive }) => `id ${brokerId} for ${brokerAddress}${alive ? '' : ' (dead)'}`,
  );
  return `${rolesText(record)}, with ${ids.join(', ') || 'no id'}`;
}

export function replicasIn({ inSyncReplicas, notInSyncReplicas }: ReplicasInfo): ReplicaIdentity[] {
  return [...inSyncReplicas, ...notInSyncReplicas].sort((a, b) => a.brokerId - b.brokerId);
}

/**
 * Returns the replicas that the record lists at an address. There are two if the broker lost its identity file and got
 * a new id.
 */
export function replicasAt(record: ReplicasInfo, address: string): ReplicaIdentity[] {
  return replicasIn(record).filter(({ brokerAddress }) => brokerAddress === address);
}

export function memberIds({ inSyncReplicas }: ReplicasInfo): number[] {
  return inSyncReplicas.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
}

const isAlive = (record: ReplicasInfo, address: string) => replicasAt(record, address).some(({ alive }) => alive);

const ofReplicas = (holds: (record: ReplicasInfo, address: string) => boolean, text = idsText) =>
  ofRecord(({ record, addresses }) => addresses.every((address) => holds(record, address)), text);

export const outsideTheSet = ofReplicas(
  ({ inSyncReplicas }, address) => inSyncReplicas.every(({ brokerAddress }) => brokerAddress !== address),
  rolesText,
);
export const anotherElected = ofReplicas(
  ({ masterAddress }, address) => masterAddress !== null && masterAddress !== address,
  rolesText,
);
export const countsAsAlive = ofReplicas(isAlive);
export const countsAsDead = ofReplicas((record, address) => !isAlive(record, address));
export const deadAndNotMaster = ofReplicas(
  (record, address) => !isAlive(record, address) && record.masterAddress !== address,
);
export const oneBrokerId = ofReplicas((record, address) => replicasAt(record, address).length === 1);

/** Checks that a broker has got a new id: its newest id is alive and in the SyncStateSet, and its first id is dead. */
export const newBrokerId = ofReplicas((record, address) => {
  const atAddress = replicasAt(record, address);
  return (
    atAddress.length > 1 &&
    !atAddress[0]!.alive &&
    atAddress.at(-1)!.alive &&
    memberIds(record).includes(atAddress.at(-1)!.brokerId)
  );
});

export const sameBrokerId = ofRecord(
  ({ record, addresses, brokerId }) =>
    record.inSyncReplicas.some(
      (replica) => replica.brokerId === brokerId && addresses.includes(replica.brokerAddress) && replica.alive,
    ),
  idsText,
);

const sinceEarlier =
  (holds: (record: ReplicasInfo, earlier: ReplicasInfo) => boolean) =>
  (now: Snapshot, group: BrokerGroup, { earlierRecord }: ConditionScope): ConditionAnswer =>
    earlierRecord === undefined
      ? unknown(`there is no earlier record of ${group.name}`)
      : ofRecord(({ record }) => holds(record, earlierRecord))(now, group, {});

const hasSameMaster = (record: ReplicasInfo, earlier: ReplicasInfo) =>
  record.masterBrokerId === earlier.masterBrokerId && record.masterEpoch === earlier.masterEpoch;

export const sameMaster = sinceEarlier(hasSameMaster);
export const masterChanged = sinceEarlier(
  (record, earlier) => record.masterBrokerId !== null && record.masterBrokerId !== earlier.masterBrokerId,
);
export const setChanged = sinceEarlier((record, earlier) => record.syncStateSetEpoch > earlier.syncStateSetEpoch);

/**
 * Checks that the master and its epoch are unchanged, and that the SyncStateSet is unchanged unless its epoch has
 * increased.
 */
export const recordKept = sinceEarlier((record, earlier) => {
  const isSameSet =
    record.syncStateSetEpoch === earlier.syncStateSetEpoch && memberIds(record).join() === memberIds(earlier).join();
  return hasSameMaster(record, earlier) && (isSameSet || record.syncStateSetEpoch > earlier.syncStateSetEpoch);
});
