import path from 'node:path';
import { z } from 'zod';
import type { Settings } from '../../../base/input/settings-file.ts';
import { accessControlOf } from '../../../model/deployment/access-control.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { listeningPortsOf } from '../../../model/deployment/ports.ts';
import { copiesGuaranteed, waitsForSlave } from '../../../lab/upgrade/script/synchronous-replication.ts';
import { isConfiguredMaster, roleModeOf } from '../../../lab/cluster/cluster-server.ts';

/**
 * The properties of a broker that an upgrade should preserve. These names and the values from `guaranteesOf` are stored
 * in `steps.json` and `progress.json`.
 */
export const guaranteeSchema = z.enum([
  'replication',
  'copies',
  'flush',
  'access',
  'data',
  'ports',
  'tls',
  'slaveReads',
  'heap',
]);
export type GuaranteeName = z.infer<typeof guaranteeSchema>;

/**
 * The value of each guarantee for one broker. A guarantee is absent if its value is unknown, or if it does not apply to
 * the broker's role.
 */
export const guaranteesSchema = z.partialRecord(guaranteeSchema, z.string());
export type BrokerGuarantees = z.infer<typeof guaranteesSchema>;

export const guaranteeDescriptions: Readonly<
  Record<GuaranteeName, { readonly title: string; readonly settings: string }>
> = {
  replication: { title: 'replication', settings: 'brokerRole, inSyncReplicas and allAckInSyncStateSet' },
  copies: {
    title: 'the minimum number of copies of an acknowledged message',
    settings: 'inSyncReplicas, minInSyncReplicas, allAckInSyncStateSet and enableAutoInSyncReplicas',
  },
  flush: { title: 'flushing', settings: 'flushDiskType' },
  access: { title: 'access', settings: 'aclEnable, or from 5.3.3 on authenticationEnabled and authorizationEnabled' },
  data: {
    title: 'the location of the data',
    settings: 'storePathRootDir, storePathCommitLog and the user of the process',
  },
  ports: { title: 'the list of ports', settings: 'listenPort, haListenPort and the firewall' },
  tls: { title: 'TLS', settings: '-Dtls.server.mode' },
  slaveReads: { title: 'reading from slaves', settings: 'slaveReadEnable' },
  heap: { title: 'the maximum heap', settings: '-Xmx' },
};

export interface BrokerSetup {
  /** The broker's settings, as its release interprets them. */
  readonly file: ConfFile;
  readonly replicas: number;
  /** The broker's JVM options; null if they are unknown, which is always the case for a running broker. */
  readonly javaOptions: string | null;
}

export function guaranteesOf({ file, replicas, javaOptions }: BrokerSetup): BrokerGuarantees {
  const config = Object.fromEntries(
    file.facts.pairs.filter(({ key }) => file.given(key) !== undefined).map(({ key, value }) => [key, value]),
  );
  const isFixed = roleModeOf(config) === 'fixed';
  const canLead = isFixed ? isConfiguredMaster(config) : !file.flag('asyncLearner');
  const canFollow = replicas > 1 && !isConfiguredMaster(config);
  const lastOption = (pattern: RegExp) => [...javaOptions!.matchAll(pattern)].at(-1)?.[1];
  return {
    ...(canLead && {
      replication: replicas > 1 && waitsForSlave(config, file) ? 'synchronous' : 'asynchronous',
      copies: String(Math.min(replicas, copiesGuaranteed(config, file, replicas))),
    }),
    flush: flushModeOf(config),
    access: accessOf(file),
    data: dataOf(file),
    ports: listeningPortsOf(file)
      .map(({ port }) => port)
      .toSorted((a, b) => a - b)
      .join(', '),
    // A 4.x slave serves consumers whatever slaveReadEnable says.
    ...(canFollow && { slaveReads: file.release === 'old' || file.flag('slaveReadEnable') ? 'allowed' : 'refused' }),
    ...(javaOptions !== null && {
      tls: lastOption(/-Dtls\.server\.mode=(\w+)/g) ?? 'permissive',
      heap: lastOption(/-Xmx(\w+)/g)?.toLowerCase() ?? 'that of runbroker.sh',
    }),
  };
}

export function flushModeOf(config: Settings): string {
  // DLedgerCommitLog flushes in the background, whatever flushDiskType says.
  if (roleModeOf(config) === 'dledger') return 'ASYNC_FLUSH';
  return String(config.flushDiskType ?? 'ASYNC_FLUSH').trim();
}

function accessOf(file: ConfFile): string {
  const control = accessControlOf(file);
  if (control === 'nothing') return 'open to anyone';
  return control === 'users' && !file.flag('authorizationEnabled')
    ? 'unlimited for every account'
    : 'limited to accounts and their permissions';
}

function dataOf(file: ConfFile): string {
  const folder = (text: string) => path.posix.join(text.trim(), '.');
  const root = folder(file.text('storePathRootDir'));
  const usual = path.posix.join(root, 'commitlog');
  const log = folder(file.text('storePathCommitLog').trim() || usual);
  return log === usual ? root : `${root} with the commit log in ${log}`;
}

export interface GuaranteeDifference {
  readonly guarantee: GuaranteeName;
  readonly before: string;
  readonly after: string;
}

/**
 * Returns the guarantees of one broker that differ from those before the upgrade.
 * @param group the guarantees of all replicas before the upgrade: a slave that can become master must keep what its
 * master guaranteed
 */
export function guaranteeDifferences(
  guarantees: BrokerGuarantees,
  group: readonly BrokerGuarantees[],
  now: BrokerGuarantees,
): GuaranteeDifference[] {
  const all = guaranteeSchema.options.flatMap((name) => {
    const inherited = name === 'replication' || name === 'copies' || name === 'slaveReads' ? group : [];
    const before = [guarantees, ...inherited].find((candidate) => candidate[name] !== undefined)?.[name];
    const after = now[name];
    return before === undefined || after === undefined || before === after ? [] : [{ guarantee: name, before, after }];
  });
  // Omit `copies` if it increased, which keeps the old guarantee, or if the decrease follows from a change of
  // replication.
  const isImplied = all.some((difference) => difference.guarantee === 'replication');
  return all.filter(
    (difference) =>
      difference.guarantee !== 'copies' || (!isImplied && Number(difference.after) < Number(difference.before)),
  );
}
