import { t } from '../../base/text/language.ts';
import type { ReplicasInfo } from './snapshot.ts';

/**
 * A broker that restarted on a different store. From 5.1.1 on, a broker's id is kept in its store, so the controllers
 * treat this broker as a new replica.
 */
export interface ChangedStore {
  readonly address: string;
  /** The broker's previous id, which is still in the SyncStateSet. */
  readonly formerId: number;
  readonly id: number;
}

/**
 * Detects a broker that restarted on a different store: no member of the SyncStateSet is alive, and a live non-member
 * has a member's address. Returns null otherwise.
 */
export function findChangedStore({ inSyncReplicas, notInSyncReplicas }: ReplicasInfo): ChangedStore | null {
  if (inSyncReplicas.some(({ alive }) => alive)) return null;
  for (const { brokerAddress: address, brokerId: id, alive } of notInSyncReplicas) {
    const former = inSyncReplicas.find(({ brokerAddress }) => brokerAddress === address);
    if (alive && former !== undefined) return { address, formerId: former.brokerId, id };
  }
  return null;
}

export function changedStoreText(group: string, { address, formerId, id }: ChangedStore): string {
  return t`${group} has no master: ${address} is running on a different store than before. It has broker id ${id} now, and the SyncStateSet has its former id ${formerId}`;
}

/**
 * The advice for a broker that restarted on a different store. The controllers' records do not show which store is the
 * right one. The advice avoids controller commands: `electMaster` rejects a replica outside the SyncStateSet, and
 * `cleanBrokerMetadata` for the set's last member drops the group's epochs and leaves the other ids unable to register.
 */
export const changedStoreRemedy =
  'Check which of the two stores has your messages in its commitlog folder. Stop the broker, delete nothing, and do not run cleanBrokerMetadata. If it is the former store, start the broker on that one. Otherwise never start the former store again.';

export const changedStoreProcedures = {
  'restore-file': 'To give the current store the brokerIdentity of the former one',
} as const;
