import { commitLogEndOfStore } from '../../../lab/upgrade/stores/closed-store.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { type SiteMember } from '../../../lab/upgrade/site.ts';
import { hasDledgerLog } from '../../../lab/upgrade/stores/stores.ts';
import { SetupError } from '../../../base/errors.ts';
import { readBrokerStore } from '../../../model/deployment/store/store-facts.ts';
import { type OriginalLog, originalLogOf } from './original-log.ts';
import { type GroupPendingMessages, readPendingMessages, pendingCountsText } from './pending.ts';
import type { DeployedServer } from '../site/server.ts';
import {
  assertEnoughDiskSpace,
  assertSegmentSize,
  assertIsBrokerStore,
  copyStore,
  type MeasuredCopy,
  measureStore,
  type StoreCopy,
} from './store-copy.ts';
import { type GivenStore, storeProblemsOf } from './store-problems.ts';
import type { UserSite } from '../site/user-site.ts';
import { commitLogFolders, isConfiguredMaster, roleModeOf } from '../../../lab/cluster/cluster-server.ts';

export interface UserStoresOptions {
  readonly userSite: UserSite;
  readonly stores: ReadonlyMap<DeployedServer, string>;
  readonly script: readonly ScriptStep[];
  /** The folder for the copies. */
  readonly folder: string;
  readonly onProgress: (text: string) => void;
  /** Continue even if the stores have problems that cause damage. */
  readonly showTheLoss: boolean;
}

export interface OriginalMessages {
  readonly logs: readonly OriginalLog[];
  readonly pending: readonly GroupPendingMessages[];
}

export interface CheckedStores {
  readonly given: readonly { readonly member: SiteMember; readonly server: DeployedServer; readonly from: string }[];
  readonly copies: readonly MeasuredCopy[];
  /** One entry per group whose store has pending messages. */
  readonly pending: readonly GroupPendingMessages[];
}

/**
 * Inspects the stores that the user gave. Throws `SetupError` if a folder is not a store or would cause damage, or if
 * the copies do not fit on the disk.
 */
export async function checkUserStores(options: UserStoresOptions): Promise<CheckedStores> {
  const { userSite, stores, script, folder, onProgress, showTheLoss } = options;
  const given = userSite.site.members.flatMap((member) => {
    const server = userSite.serverOf(member);
    const from = server === null ? undefined : stores.get(server);
    return server === null || from === undefined ? [] : [{ member, server, from }];
  });
  const copies: MeasuredCopy[] = [];
  for (const { member, server, from } of given)
    copies.push(await measureStore(storeCopyOf(member, server, from, script)));
  const brokers = given.filter(({ server }) => server.role === 'broker');
  const harms = storeProblemsOf(
    brokers.map(({ member, server, from }) => givenStoreOf(member, server, from)),
    given.some(({ server }) => server.role !== 'broker'),
  );
  if (harms.length > 0 && !showTheLoss)
    throw new SetupError(
      `${harms.join('\n')}\nThe rehearsal did not start any server on these stores. Use --show-the-loss to continue anyway.`,
    );
  for (const harm of harms) onProgress(`continuing, to show the loss: ${harm}`);
  const pending = pendingIn(brokers);
  for (const store of pending) onProgress(`the store of ${store.of} has ${pendingCountsText(store)}`);
  await assertEnoughDiskSpace(copies, folder);
  return { given, copies, pending };
}

export async function copyUserStores(options: UserStoresOptions, signal: AbortSignal): Promise<OriginalMessages> {
  const { onProgress, script } = options;
  const { given, copies, pending } = await checkUserStores(options);
  for (const copy of copies) {
    const report = (text: string) => onProgress(`copying the store of ${copy.of}${text}`);
    report('');
    await copyStore(copy, (text) => report(`: ${text}`), signal);
  }
  const brokers = given.filter(({ server }) => server.role === 'broker');
  const logs = brokers.flatMap(({ member, from }) => {
    if (!hasDledgerLog(member)) return [originalLogOf(member, from)];
    const isConverted = script.some(({ effects, members }) => effects.store === 'converts' && members.includes(member));
    // A converted DLedger log needs no notice, because the conversion verifies the messages itself.
    if (!isConverted) onProgress(`${member.name} keeps its messages in a DLedger log, so they are not compared`);
    return [];
  });
  return { logs, pending };
}

/** Returns each group's pending messages, read from the replica with the longest log, which is the most up to date. */
function pendingIn(brokers: CheckedStores['given']): GroupPendingMessages[] {
  const groups = Map.groupBy(brokers, ({ member }) => member.group!);
  return [...groups].flatMap(([group, stores]) => {
    const ends = stores.map(({ from }) => commitLogEndOfStore(from));
    const { server, from } = stores[ends.indexOf(Math.max(...ends))]!;
    const pending = readPendingMessages({ of: server.file.path, group, folder: from });
    return pending.messages.length === 0 ? [] : [pending];
  });
}

function storeCopyOf(
  member: SiteMember,
  server: DeployedServer,
  from: string,
  script: readonly ScriptStep[],
): StoreCopy {
  const to = member.storeFolder!;
  const again = copiesByPlan(member, script);
  // Copy all segments to the first commit log folder: a broker finds them in any of its folders.
  const copy = { of: server.file.path, from, to, commitLog: commitLogFolders(member)[0]!, again };
  if (server.role !== 'broker') return copy;
  assertIsBrokerStore(copy);
  const { mappedFileSizeCommitLog } = member.prepared.config;
  assertSegmentSize(copy, Number(mappedFileSizeCommitLog ?? server.file.number('mappedFileSizeCommitLog')));
  return copy;
}

function givenStoreOf(member: SiteMember, { file }: DeployedServer, folder: string): GivenStore {
  const { config } = member.prepared;
  const places = { root: '', identity: '', epochs: '' };
  return {
    of: file.path,
    group: member.group!,
    roles: roleModeOf(config),
    isMaster: isConfiguredMaster(config),
    store: readBrokerStore(folder, places),
  };
}

/** Counts how often a plan copies a member's store: to back it up, to convert it, or to other brokers of its group. */
function copiesByPlan(member: SiteMember, script: readonly ScriptStep[]): number {
  const copies = script.flatMap(({ effects: { store, copy }, members }) => {
    if (store === 'backs up' || store === 'converts') return members.filter((other) => other === member);
    if (copy === undefined || copy.from === 'kept' || copy.only !== undefined) return [];
    // The step's members are the destinations of the copy. A member outside the step is the source for each destination
    // in its group.
    return members.includes(member)
      ? []
      : members.filter(({ group, replaces }) => (replaces ?? group) === member.group);
  });
  return copies.length;
}
