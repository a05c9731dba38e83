import { subscriptionGroupDefaults } from '../assertions/metadata/copied-tables.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { currentSettings, type WatchedGroup, type WatchedServer } from '../assertions/group/watched-group.ts';

/** The consumer groups under which the audit's checks pull. */
export const readerGroups = { longPoll: 'CG_waiting', slowReader: 'CG_large', changedFilter: 'CG_changed_filter' };

/** Creates those groups on a master that does not create them by itself, as is usual in production. */
export async function provideReaderGroups({ observer }: WatchedGroup, master: WatchedServer): Promise<void> {
  if (isOn(currentSettings(master).autoCreateSubscriptionGroup ?? true)) return;
  const { operator } = observer;
  const existing = await operator.subscriptionGroups(master.address);
  for (const groupName of Object.values(readerGroups))
    if (!(groupName in existing))
      await operator.createSubscriptionGroup(master.address, { ...subscriptionGroupDefaults, groupName });
}
