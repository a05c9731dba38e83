import { until } from '../../../base/waiting/until.ts';
import type { Profile } from '../../settings/profile.ts';
import type { RecordObservation } from '../../trial/trial.ts';
import { awaitCondition } from '../conditions/await-condition.ts';
import type { UpgradeLoad } from '../load/upgrade-load.ts';
import type { Site } from '../site.ts';

export const proofMessages = 20;

export type MasterLoss = 'killed' | 'terminated';

interface LoadedSite {
  readonly site: Site;
  readonly load: UpgradeLoad;
  readonly profile: Profile;
  readonly observe: RecordObservation;
}

/** Ends a group's master, and asserts that another replica takes over and that the former master gets in sync again. */
export async function assertFailover(
  { site, load, profile, observe }: LoadedSite,
  group: string,
  fault: MasterLoss = 'killed',
): Promise<void> {
  const { cluster } = site;
  const isDledger = cluster.replicas(group).every(({ mode }) => mode === 'dledger');
  const awaitInSync = () => awaitCondition(isDledger ? 'caught up' : 'in the SyncStateSet', site, [group], profile);
  // After an election just before this step, the master would have no successor yet.
  await awaitInSync();
  // A DLedger follower copies topics only every 10 s, and as leader would create a missing one with fewer queues.
  if (isDledger) await awaitCondition('topics known', site, [group], profile);
  const master = await site.servingMaster(group);
  await cluster.hit(cluster.server(master.name), fault);
  const lostMs = Date.now();
  const other = () => site.servingMaster(group);
  await until('another replica is master', other, (now) => now !== master, { deadlineMs: profile.deadlines.switch });
  await load.awaitFlow([group], proofMessages);
  const first = load.attempts.find(
    (row) => row.brokerName === group && row.sentMs > lostMs && row.outcome === 'SEND_OK',
  )!;
  observe(
    'switches',
    true,
    `${group} accepted writes again ${first.answeredMs - lostMs} ms after its master was ${fault}`,
  );
  await cluster.mend(cluster.server(master.name));
  await awaitInSync();
}
