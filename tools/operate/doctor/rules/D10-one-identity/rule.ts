import path from 'node:path';
import { lt } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { findCopiedAddresses, sharesCopiedAddress } from '../../analysis/copied-address.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';
import { defaultStoreOf } from '../../../../model/deployment/home-folder.ts';

function identityOf(broker: ConfFile): string | null {
  const identity = broker.facts.store?.identity ?? null;
  return identity === null ? null : `${identity.cluster}#${identity.broker}#${identity.id}`;
}

/** Whether a container's command names the file, in which case its paths are not host paths. */
function isReadInContainer({ path: file }: ConfFile, { workloads }: Deployment): boolean {
  const name = path.basename(file);
  return workloads.some(({ command }) => command?.words.some((word) => word.split(/[\s/]+/).includes(name)));
}

/** The host path behind a container's folder; null if the folder is private to the container. */
function mounted({ mounts }: Workload, folder: string): string | null {
  const inside = path.posix.normalize(folder);
  const mount = mounts.find(({ target }) => !path.posix.relative(target, inside).startsWith('..'));
  return mount === undefined || mount.source === ''
    ? null
    : path.posix.join(mount.source, path.posix.relative(mount.target, inside));
}

/** Identifies a folder as `host:path`; null if that cannot be determined. */
function placeOf(broker: ConfFile, deployment: Deployment, folder: string): string | null {
  const host = deployment.hostOf(broker);
  const { workload } = broker.facts;
  if (host === null || (workload == null && isReadInContainer(broker, deployment))) return null;
  const hostFolder = workload == null ? folder : mounted(workload, folder);
  return hostFolder === null ? null : `${host}:${path.normalize(hostFolder).replace(/(.)\/$/, '$1')}`;
}

function folderOf(broker: ConfFile, deployment: Deployment): string | null {
  return placeOf(broker, deployment, broker.text('storePathRootDir'));
}

function commitLogOf(broker: ConfFile, deployment: Deployment): string | null {
  const root = broker.text('storePathRootDir');
  if (!broker.flag('enableDLegerCommitLog')) {
    // Before 4.9.4, the default did not follow storePathRootDir.
    const usual = lt(broker.version, '4.9.4') ? `${defaultStoreOf(broker)}/commitlog` : `${root}/commitlog`;
    return placeOf(broker, deployment, broker.text('storePathCommitLog') || usual);
  }
  const folder = broker.text('storePathDLedgerCommitLog') || `${root}/dledger-${broker.text('dLegerSelfId')}`;
  return placeOf(broker, deployment, folder);
}

function logKey(broker: ConfFile): string {
  const key = broker.flag('enableDLegerCommitLog') ? 'storePathDLedgerCommitLog' : 'storePathCommitLog';
  return broker.given(key) === undefined ? 'storePathRootDir' : key;
}

/** Returns each broker that has the same value as an earlier broker, together with that earlier broker. */
function repeated(brokers: readonly ConfFile[], valueOf: (broker: ConfFile) => string | null) {
  const firsts = new Map<string, ConfFile>();
  return brokers.flatMap((broker) => {
    const value = valueOf(broker);
    if (value === null) return [];
    const first = firsts.get(value);
    if (first === undefined) firsts.set(value, broker);
    return first === undefined ? [] : [{ broker, first, value }];
  });
}

/** Reports a store shared by two brokers. If only the commit log was moved, points at the line that moves it. */
function sharedFolder(broker: ConfFile, first: ConfFile): Diagnostic {
  const folder = broker.text('storePathRootDir');
  const key = 'storePathCommitLog';
  if (broker.given('storePathRootDir') !== undefined || broker.given(key) === undefined) {
    return diagnosticAt(
      'folder',
      broker,
      'storePathRootDir',
      `${folder} is also the store of ${first.path}, on the same machine`,
    );
  }
  const text = `${key} moves only the commit log: the store is still ${folder}, which ${first.path} also uses on the same machine`;
  return diagnosticAt('folder', broker, key, text);
}

export const rule: Rule = {
  title: 'Each store, address and brokerIdentity belongs to one broker',
  cases: {
    identity: {
      severity: 'error',
      finds: 'two stores with the same brokerIdentity',
      consequence:
        'The controllers treat two brokers as one replica whose address keeps changing. Either can become master.',
      remedy:
        'Check which of the two stores is the copy before you start either broker. Never start a broker on the copy. Give that broker a new, unused storePathRootDir, so that it joins as a new replica with its own id.',
      requirement: 'CTL-ID-13',
      reason: 'Controllers identify a broker by its brokerIdentity file, not by its address.',
      proof: { scenario: 'taken-id-requested' },
    },
    folder: {
      severity: 'error',
      harm: 'start',
      finds: 'two brokers on one machine with the same storePathRootDir',
      consequence: 'The second broker finds the store locked and exits with code 255.',
      remedy:
        "Check which broker's messages are in the folder. That broker keeps the folder, and the other needs its own storePathRootDir. If they run on different machines, pass --host file=name.",
      requirement: 'CTL-ID-14',
      reason: 'A running broker holds an exclusive lock on its store.',
      proof: 'the second process exits immediately: STORE_LOCKED in docs/reference/error-codes.md',
      leadsTo: ['D66'],
    },
    copied: {
      severity: 'error',
      harm: 'start',
      finds: 'two brokers with the same brokerIP1, listenPort and storePathRootDir, for example after copying a file',
      consequence:
        'Clients, slaves and NameServers reach the same broker for both. On a single machine, the second broker does not start.',
      remedy:
        "Compare the files with the machines. If the brokers are on different machines, set brokerIP1 (and brokerIP2) to each machine's address. On the same machine, each broker needs its own listenPort and storePathRootDir. If these are two versions of one file, pass only one to the doctor.",
      reason: 'A broker announces brokerIP1 exactly as written.',
      proof: 'no scenario gives two brokers the same address',
      leadsTo: ['D98/all-replicas', 'D98/dledger-majority', 'D98/one-host'],
    },
    'commit-log': {
      severity: 'error',
      harm: 'data',
      finds: 'two brokers on one machine that share a commit log but have different values of storePathRootDir',
      consequence:
        'Only storePathRootDir is locked, so both brokers start, write to the same files and corrupt the messages in them.',
      remedy:
        'Check which broker wrote the commit log before you start either. That broker keeps the path, and the other needs its own storePathCommitLog. A broker whose commit log does not match its consume queues deletes the queues.',
      requirement: 'CTL-ID-14',
      reason: 'A broker locks its storePathRootDir, but not a commit log outside that folder.',
      proof: 'no scenario lets two brokers write one log',
    },
  },
  check: (deployment) => [
    ...[...findCopiedAddresses(deployment)].map(([broker, { first, address }]) =>
      diagnosticAt('copied', broker, 'brokerIP1', `${address} is also announced by ${first.path}, with the same store`),
    ),
    ...repeated(deployment.brokers, identityOf).map(({ broker, first, value }) =>
      diagnosticAt(
        'identity',
        broker,
        'storePathRootDir',
        `${broker.facts.store!.path} has the identity ${value}, and so does the store of ${first.path}`,
      ),
    ),
    ...repeated(deployment.brokers, (broker) => folderOf(broker, deployment))
      .filter(({ broker, first }) => !sharesCopiedAddress(first, broker, deployment))
      .map(({ broker, first }) => sharedFolder(broker, first)),
    ...repeated(deployment.brokers, (broker) => commitLogOf(broker, deployment))
      .filter(({ broker, first }) => folderOf(broker, deployment) !== folderOf(first, deployment))
      .map(({ broker, first, value }) =>
        diagnosticAt('commit-log', broker, logKey(broker), `${value} is also the commit log of ${first.path}`),
      ),
  ],
};
