import { setTimeout as delay } from 'node:timers/promises';
import { t } from '../../../base/text/language.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import { keysInCommitLog } from '../../../lab/traffic/commit-log.ts';
import { awaitCondition } from '../../../lab/upgrade/conditions/await-condition.ts';
import { topic } from '../../../lab/upgrade/load/load-topic.ts';
import type { Load } from '../../../lab/upgrade/load/load.ts';
import { isRunning, processOf, type Site, type SiteMember, awaitGroupMaster } from '../../../lab/upgrade/site.ts';
import { logEndsOnDisk } from '../../../lab/upgrade/stores/stores.ts';
import { isSynchronous } from '../../../lab/upgrade/script/synchronous-replication.ts';
import type { ElectionTrialResult } from './election-trial.ts';
import { absentKeys } from '../../../lab/judge/account.ts';
import { arrivalEvidence } from '../../../lab/judge/history/messages-reading.ts';
import { keyRows } from '../../../lab/judge/history/ledger.ts';
import { judgeMessages } from '../../../lab/judge/messages/messages.ts';
import { commitLogFolders, roleModeOf } from '../../../lab/cluster/cluster-server.ts';

/** The result of killing a group's master after the upgrade. These fields appear in the JSON output. */
export interface GroupFailoverResult {
  readonly group: string;
  /** Whether the group's settings before the upgrade allowed no message loss. */
  readonly wasSynchronous: boolean;
  /** The number of sends to the group while its slaves were frozen, and how many of them were acknowledged. */
  readonly sent: number;
  readonly acknowledged: number;
  /**
   * The largest number of acknowledged messages that any possible new master lacks; null if no slave could have become
   * master.
   */
  readonly lost: number | null;
}

export interface FailoverTrialResults {
  readonly groups: readonly GroupFailoverResult[];
  readonly skipped: readonly { readonly group: string; readonly reason: string }[];
  /**
   * The results of killing a master and letting the controllers replace it: one for each group in controller mode that
   * has a slave. Present only if the rollback is rehearsed.
   */
  readonly elections?: readonly ElectionTrialResult[];
}

interface Replicas {
  readonly group: string;
  readonly master: SiteMember;
  readonly slaves: readonly SiteMember[];
}

/**
 * How long the slaves stay frozen: well below the 15 s after which a master drops a silent slave from its SyncStateSet.
 */
const frozenMs = 2_000;
/**
 * Delay between killing the slaves and the master. The controllers must notice that the slaves are gone first, or they
 * would elect one.
 */
const betweenKillsMs = 1_000;

export function synchronousGroups(site: Site): ReadonlySet<string> {
  return new Set(
    site.groups(false).filter((group) => {
      const processes = site.replicas(group).map(({ prepared }) => prepared);
      return isSynchronous({ replicas: processes.map(({ config }) => config), target: processes[0]!.target });
    }),
  );
}

/**
 * Freezes the slaves of every group under load, kills the masters, and counts the acknowledged messages that the
 * slaves' logs lack. The slaves are killed while frozen, because their socket buffers hold data that a network fault
 * would have dropped. None of them becomes master, so no log is truncated and a rollback can follow.
 * @param before the result of `synchronousGroups` before the upgrade
 * @returns the result, and a function that restarts the killed brokers
 */
export async function runFailoverTrial(
  site: Site,
  load: Load,
  before: ReadonlySet<string>,
  profile: Profile,
): Promise<{ readonly trial: FailoverTrialResults; readonly restart: () => Promise<void> }> {
  const running = Map.groupBy(site.brokers.filter(isRunning), ({ group }) => group!);
  const tested: Replicas[] = [];
  const skipped: FailoverTrialResults['skipped'][number][] = [];
  for (const [group, replicas] of running)
    if (replicas.length === 1) skipped.push({ group, reason: t`it has no slave` });
    else if (modeOf(replicas[0]!) === 'dledger')
      skipped.push({ group, reason: t`DLedger always waits for a majority` });
    else {
      const master = await awaitGroupMaster(site, group, { deadlineMs: profile.deadlines.online });
      tested.push({ group, master, slaves: replicas.filter((member) => member !== master) });
    }
  const restart = () => restartAll(site, tested, profile);
  if (tested.length === 0) return { trial: { groups: [], skipped }, restart };

  const frozen = tested.flatMap(({ slaves }) => slaves);
  for (const slave of frozen) processOf(slave).pause();
  const logEnds = new Map(frozen.map((slave) => [slave, logEndsOnDisk(slave).maxOffset]));
  const earlier = load.attempts.length;
  await load.on();
  await delay(frozenMs);
  await load.off();
  const successors = await Promise.all(tested.map((replicas) => successorsIn(site, replicas, profile)));
  await Promise.all(frozen.map((slave) => processOf(slave).kill()));
  await delay(betweenKillsMs);
  await Promise.all(tested.map(({ master }) => processOf(master).kill()));

  const sends = Map.groupBy(load.attempts.slice(earlier), ({ brokerName }) => brokerName);
  const groups = tested.map(({ group, master }, i): GroupFailoverResult => {
    const sent = sends.get(group) ?? [];
    const acknowledged = sent.filter(({ outcome }) => outcome === 'SEND_OK');
    const missing = successors[i]!.map((slave) => {
      const kept = keysInCommitLog(commitLogFolders(slave), topic, logEnds.get(slave));
      // Count the missing messages without recording them in the history. The master still has them; they would be lost
      // only if this slave were elected.
      return absentKeys(judgeMessages({ ...arrivalEvidence(sent, keyRows(kept)), wait: 'full' })).size;
    });
    return {
      group,
      wasSynchronous: before.has(master.replaces ?? group),
      sent: sent.length,
      acknowledged: acknowledged.length,
      lost: missing.length === 0 ? null : Math.max(...missing),
    };
  });
  return { trial: { groups, skipped }, restart };
}

const modeOf = ({ prepared }: SiteMember) => roleModeOf(prepared.config);

/**
 * Returns the slaves that could become master. With fixed roles an operator can promote any slave; controllers elect
 * only from the SyncStateSet.
 */
async function successorsIn(
  site: Site,
  { group, master, slaves }: Replicas,
  { deadlines }: Profile,
): Promise<readonly SiteMember[]> {
  if (modeOf(master) === 'fixed') return slaves;
  const poll = () => site.cluster.observer.record(group);
  const record = await until(`the controllers know ${group}`, poll, Boolean, { deadlineMs: deadlines.online });
  const inSync = record!.inSyncReplicas;
  return slaves.filter(({ address }) => inSync.some(({ brokerAddress }) => brokerAddress === address));
}

/** Restarts the brokers that the trial killed. Masters are started first, so that they keep their role. */
async function restartAll(site: Site, tested: readonly Replicas[], profile: Profile): Promise<void> {
  const groups = tested.map(({ group }) => group);
  for (const wave of [tested.map(({ master }) => master), tested.flatMap(({ slaves }) => slaves)]) {
    await Promise.all(wave.map((member) => processOf(member).start()));
    await Promise.all(wave.map((member) => processOf(member).waitReady(profile.deadlines.ready)));
    await awaitCondition('online', site, groups, profile);
  }
  await awaitCondition('aligned', site, groups, profile);
}
