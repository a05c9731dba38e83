import path from 'node:path';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { ConfiguredGroup, Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

/** Reports stores in which the same epoch starts at different offsets, which means that their logs have diverged. */
function divergedEpochDiagnostics({ replicas }: ConfiguredGroup) {
  return replicas.flatMap((broker, i) => {
    const epochs = broker.facts.store?.epochs ?? [];
    for (const other of replicas.slice(0, i)) {
      const theirs = new Map((other.facts.store?.epochs ?? []).map(({ epoch, startOffset }) => [epoch, startOffset]));
      const entry = epochs.find(({ epoch, startOffset }) => theirs.has(epoch) && theirs.get(epoch) !== startOffset);
      if (entry === undefined) continue;
      const text = `epoch ${entry.epoch} starts at offset ${entry.startOffset} here, but at ${theirs.get(entry.epoch)} in the store of ${other.path}`;
      return [diagnosticAt('split', broker, 'storePathRootDir', text)];
    }
    return [];
  });
}

function stale(deployment: Deployment) {
  const stores = deployment.controllers.flatMap(({ facts }) => facts.controllerStore ?? []);
  // Report stale epochs only if every controller's store was given and is empty. A controller whose store was not given
  // may still have the data.
  if (stores.length === 0 || stores.length < deployment.controllers.length || !stores.every(({ empty }) => empty))
    return [];
  return deployment.controllerModeBrokers.flatMap((broker) => {
    const last = broker.facts.store?.epochs.at(-1);
    if (last === undefined) return [];
    return [
      diagnosticAt(
        'stale',
        broker,
        'storePathRootDir',
        `${broker.facts.store!.path} ends with epoch ${last.epoch}, but no controller has data`,
      ),
    ];
  });
}

const key = 'storePathEpochFile';
const root = 'storePathRootDir';

function damagedEpochFileDiagnostics(broker: ConfFile): Diagnostic[] {
  const damage = broker.facts.store?.epochDamage ?? null;
  const place = broker.text(key) || `${broker.text(root)}/epochFileCheckpoint`;
  if (damage === 'folder') {
    const remedy = `Check what is in that folder. Then set ${key} = ${path.posix.join(place, 'epochFileCheckpoint')}.`;
    return [{ ...diagnosticAt('folder', broker, key, `${place} is a folder in ${broker.facts.store!.path}`), remedy }];
  }
  const texts = {
    stops: `${place} does not start with two lines that each contain a number`,
    lost: `${place} and its .bak are damaged`,
  };
  return damage === null ? [] : [diagnosticAt(damage, broker, key, texts[damage])];
}

/** Reports a `storePathEpochFile` that names the store's folder, or an ancestor of it, instead of a file. */
function folder(broker: ConfFile): Diagnostic[] {
  const asFolder = (place: string) => path.posix.normalize(`${place}/`);
  if (broker.text(key) === '' || !asFolder(broker.text(root)).startsWith(asFolder(broker.text(key)))) return [];
  return [
    diagnosticAt(
      'folder',
      broker,
      key,
      `${key} = ${broker.text(key)} is a folder, not a file (the store is in ${broker.text(root)})`,
    ),
  ];
}

export const rule: Rule = {
  title: 'Epoch files are consistent with the controllers and with the other replicas',
  cases: {
    stale: {
      severity: 'error',
      harm: 'data',
      finds: 'a store that has epochs, while the controllers have no data',
      consequence:
        "The controllers start again at epoch 1. The brokers' epoch files no longer match, so replicas compare their logs incorrectly.",
      remedy:
        "Check for the old controllers' folders or a backup, from which the epochs can continue. Otherwise back up all stores and find out which broker was master last, before you start anything.",
      requirement: 'CTL-UPG-12',
      reason: 'Controllers assign the epochs that brokers record in their epoch files.',
      proof: { scenario: 'only-controller-loses-data' },
    },
    split: {
      severity: 'error',
      harm: 'data',
      finds: 'stores in one group in which the same epoch starts at different offsets',
      consequence:
        'The replica that becomes slave truncates its log to the last epoch that both have, and loses the messages after it.',
      remedy:
        'Check which store has the acknowledged messages, and back up both stores before you start either broker.',
      requirement: 'CTL-DSN-04',
      proof: { scenario: 'old-master-truncates' },
    },
    folder: {
      severity: 'error',
      harm: 'data',
      finds: "a storePathEpochFile that is a folder: the store's folder or, with --store, any folder",
      consequence:
        "No epoch is saved. After a restart the broker does not compare its log with the master's, and may keep messages that the master does not have.",
      remedy:
        'Check whether epochFileCheckpoint exists in that folder: the setting must name the file, not its folder.',
      requirement: 'CTL-BRK-12',
      proof: 'no scenario puts the epoch file where a folder is',
    },
    stops: {
      severity: 'error',
      harm: 'start',
      finds: 'an epoch file that is empty, or does not start with two numbers (--store)',
      consequence: 'The broker exits at start with a NumberFormatException, and does not look at the .bak file.',
      remedy: 'Check whether the .bak file next to it is intact.',
      procedures: { 'restore-file': 'If it is', 'resync-replica': 'If it is not, and another broker is master' },
      link: 'https://github.com/apache/rocketmq/issues/10666',
      proof: 'no scenario damages an epoch file',
    },
    lost: {
      severity: 'error',
      harm: 'data',
      finds: 'an epoch file and its .bak whose entries do not match the recorded count or checksum (--store)',
      consequence:
        "The broker runs without its epochs. It does not compare its log with the master's, and may keep messages that the master does not have.",
      remedy: 'Check that another broker of the group is master, and has all acknowledged messages.',
      procedures: { 'resync-replica': 'If so' },
      reason: 'RocketMQ reads an epoch file either completely or not at all.',
      proof: 'no scenario damages an epoch file',
    },
  },
  check: (deployment) => [
    ...stale(deployment),
    ...deployment.groups.flatMap(divergedEpochDiagnostics),
    ...deployment.controllerModeBrokers.flatMap((broker) => [
      ...damagedEpochFileDiagnostics(broker),
      ...folder(broker),
    ]),
  ],
};
