import { subscriptionGroupDefaults } from '../metadata/copied-tables.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { Trial } from '../../trial/trial.ts';

/** The consumer groups under which the audit's checks pull. */
export const readerGroups = { longPoll: 'CG_waiting', slowReader: 'CG_large', changedFilter: 'CG_changed_filter' };

/**
 * Creates the consumer groups in `readerGroups` on a master that has `autoCreateSubscriptionGroup` turned off, as is
 * usual in production.
 */
export async function ensureReaderGroupsExist({ observer }: Trial, master: ClusterServer): Promise<void> {
  if (isSettingTrue(master.currentSettings.autoCreateSubscriptionGroup ?? true)) return;
  const { operator } = observer;
  const existing = await operator.subscriptionGroups(master.address);
  for (const groupName of Object.values(readerGroups))
    if (!(groupName in existing))
      await operator.createSubscriptionGroup(master.address, { ...subscriptionGroupDefaults, groupName });
}
