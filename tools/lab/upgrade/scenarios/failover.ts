import { until } from '../../../base/waiting/until.ts';
import type { Profile } from '../../settings/profile.ts';
import type { RecordObservation } from '../../trial/trial.ts';
import { awaitCondition } from '../conditions/await-condition.ts';
import type { UpgradeLoad } from '../load/upgrade-load.ts';
import type { Site } from '../site.ts';

export const proofMessages = 20;

interface LoadedSite {
  readonly site: Site;
  readonly load: UpgradeLoad;
  readonly profile: Profile;
  readonly observe: RecordObservation;
}

/** Kills a group's master, and asserts that another replica takes over and that the killed one gets in sync again. */
export async function assertFailover({ site, load, profile, observe }: LoadedSite, group: string): Promise<void> {
  const { cluster } = site;
  const isDledger = cluster.replicas(group).every(({ mode }) => mode === 'dledger');
  const awaitInSync = () => awaitCondition(isDledger ? 'caught up' : 'in the SyncStateSet', site, [group], profile);
  // After an election just before this step, the master would have no successor yet.
  await awaitInSync();
  const master = await site.servingMaster(group);
  await cluster.hit(cluster.server(master.name), 'killed');
  const killedMs = Date.now();
  const other = () => site.servingMaster(group);
  await until('another replica is master', other, (now) => now !== master, { deadlineMs: profile.deadlines.switch });
  await load.awaitFlow([group], proofMessages);
  const first = load.attempts.find(
    (row) => row.brokerName === group && row.sentMs > killedMs && row.outcome === 'SEND_OK',
  )!;
  observe(
    'switches',
    true,
    `${group} accepted writes again ${first.answeredMs - killedMs} ms after its master was killed`,
  );
  await cluster.mend(cluster.server(master.name));
  await awaitInSync();
}
