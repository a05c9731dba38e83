import { existsSync } from 'node:fs';
import path from 'node:path';
import type { BrokerStore } from '../../../model/deployment/store/store-facts.ts';
import { commitLogEndOffset, segmentFiles } from '../../../lab/traffic/commit-log.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { commonPrefixEnd } from './same-log.ts';

export interface GivenStore {
  /** The broker's configuration file, as the user named it. */
  readonly of: string;
  readonly group: string;
  readonly roles: UpgradePlan['start']['roles'];
  readonly isMaster: boolean;
  readonly store: BrokerStore;
}

/**
 * Returns a sentence for each problem of the stores that would cause damage with any plan; empty if they are safe to
 * rehearse on.
 * @param controllersGiven whether the controllers' stores were given too
 */
export function storeProblemsOf(stores: readonly GivenStore[], controllersGiven: boolean): string[] {
  const groups = [...Map.groupBy(stores, ({ group }) => group).values()];
  return [
    ...stores.flatMap((given) => [formHarm(given), pastHarm(given, controllersGiven), nameHarm(given)]),
    ...groups.flatMap(identityHarms),
    ...groups.flatMap(logHarms),
  ].filter((harm) => harm !== null);
}

function formHarm({ of, roles, store }: GivenStore): string | null {
  const isDledger = store.dledgerFolder !== null;
  if (isDledger && roles !== 'dledger')
    return `${of}: its store keeps messages in a DLedger log (${store.dledgerFolder}), but its configuration does not set enableDLegerCommitLog. The broker would start with an empty log and delete the consume queues (CTL-UPG-05).`;
  if (!isDledger && roles === 'dledger' && endOf(store) > 0)
    return `${of}: its store has a plain commit log, but its configuration sets enableDLegerCommitLog. The broker would start with an empty DLedger log.`;
  return null;
}

/** Reports a broker id or epochs from earlier controllers, which controllers that start empty do not know. */
function pastHarm({ of, roles, store }: GivenStore, controllersGiven: boolean): string | null {
  const files = [
    ...(store.identity === null ? [] : ['brokerIdentity']),
    ...(store.epochs.length === 0 ? [] : ['epochFileCheckpoint']),
  ];
  if (files.length === 0 || roles === 'dledger' || (roles === 'elected' && controllersGiven)) return null;
  const what = `${of}: its store has ${files.join(' and ')} from earlier controllers, but the rehearsal's controllers have no data. They would reject the broker, or the broker would truncate its log incorrectly (CTL-UPG-12).`;
  return roles === 'fixed'
    ? `${what} Delete these controller-mode files, including the .bak file, from a copy of the store.`
    : `${what} Pass the controllers' stores too.`;
}

function nameHarm({ of, group, store: { identity } }: GivenStore): string | null {
  if (identity === null || identity.broker === group) return null;
  return `${of}: its store belongs to ${identity.broker} of ${identity.cluster}, but brokerName is ${group}. The broker would fail to start, or take the place of another broker.`;
}

function identityHarms(group: readonly GivenStore[]): string[] {
  return group.flatMap(({ of, store }, i) => {
    const twin = group.slice(0, i).find((other) => other.store.identity?.id === store.identity?.id);
    if (store.identity === null || twin === undefined) return [];
    return [
      `${of}: its store has the same brokerIdentity as the store of ${twin.of}, so the controllers would treat both brokers as one replica. Copy the store without that file (CTL-ID-02).`,
    ];
  });
}

/**
 * With fixed roles, each slave's log must be a prefix of its master's. In controller mode, replicas truncate any
 * divergence by epoch, so they are not checked.
 */
function logHarms(group: readonly GivenStore[]): string[] {
  const withLog = group.filter(({ roles, store }) => roles === 'fixed' && existsSync(logOf(store)));
  const first = withLog.find(({ isMaster }) => isMaster) ?? withLog[0];
  return withLog.flatMap((other) => {
    if (first === undefined || other === first) return [];
    const end = endOf(first.store);
    const otherEnd = endOf(other.store);
    const files = segmentFiles(logOf(first.store));
    const otherFiles = segmentFiles(logOf(other.store));
    const minOffset = Math.max(files[0]?.startOffset ?? 0, otherFiles[0]?.startOffset ?? 0);
    const maxOffset = Math.min(end, otherEnd);
    const equal = maxOffset <= minOffset ? maxOffset : commonPrefixEnd(files, otherFiles, { minOffset, maxOffset });
    if (equal < maxOffset)
      return [
        `${other.of}: its log differs from that of ${first.of} from offset ${equal} on: they are not replicas of one group, and RocketMQ would not notice before a failover (CTL-UPG-03).`,
      ];
    if (first.isMaster && otherEnd > end)
      return [
        `${other.of}: its log ends at ${otherEnd}, after that of its master ${first.of} at ${end}. Outside controller mode a slave does not truncate its log, so it would have a gap. Copy the master's store last (CTL-UPG-03).`,
      ];
    return [];
  });
}

function logOf({ path: folder }: BrokerStore): string {
  return path.join(folder, 'commitlog');
}

function endOf(store: BrokerStore): number {
  return existsSync(logOf(store)) ? commitLogEndOffset(segmentFiles(logOf(store))) : 0;
}
