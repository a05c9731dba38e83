import { t } from '../../base/text/language.ts';
import type { ReplicasInfo } from './snapshot.ts';

/**
 * A broker that restarted on a different store. From 5.1.1 on its id is in the store, so it counts as a new replica.
 */
export interface ChangedStore {
  readonly address: string;
  /** The broker's previous id, which is still in the SyncStateSet. */
  readonly formerId: number;
  readonly id: number;
}

/** Non-null if no member of the SyncStateSet is alive, and a live non-member has a member's address. */
export function changedStoreIn({ inSyncReplicas, notInSyncReplicas }: ReplicasInfo): ChangedStore | null {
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
 * The records do not show which store is the right one. The remedy avoids the controllers: `electMaster` rejects a
 * replica outside the SyncStateSet, and `cleanBrokerMetadata` for its last member drops the group's epochs and leaves
 * the other ids unable to register.
 */
export const changedStoreRemedy =
  'Check which of the two stores has your messages in its commitlog folder. Stop the broker, delete nothing, and do not run cleanBrokerMetadata. If it is the former store, start the broker on that one. Otherwise never start the former store again.';

export const changedStoreProcedures = {
  'restore-file': 'To give the current store the brokerIdentity of the former one',
} as const;
