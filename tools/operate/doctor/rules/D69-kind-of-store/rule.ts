import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { inControllerMode } from '../../../../model/deployment/deployment.ts';
import { hasFixedRole } from '../../../../model/deployment/fixed-roles.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

function queues(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined) return [];
  const hasFiles = store.sizes.mappedFileSizeConsumeQueue !== undefined;
  const type = broker.text('storeType');
  // A store with both kinds of queues is being migrated, and one with neither is empty.
  if (hasFiles === store.hasRocksDbQueues) return [];
  const readsRocksDb = type === 'defaultRocksDB';
  if (readsRocksDb === store.hasRocksDbQueues) return [];
  const wording =
    broker.given('storeType') === undefined ? `storeType is not set and defaults to ${type}` : `storeType = ${type}`;
  return readsRocksDb
    ? [
        diagnosticAt(
          'rocksdb-over-files',
          broker,
          'storeType',
          `${wording}, but the consume queues in ${store.path} are files`,
        ),
      ]
    : [
        diagnosticAt(
          'files-over-rocksdb',
          broker,
          'storeType',
          `${wording}, but the consume queues in ${store.path} are in RocksDB`,
        ),
      ];
}

/** Reports a fixed-role broker on a store of another mode. D16 covers controller mode on a DLedger log. */
function modes(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined || inControllerMode(broker) || !hasFixedRole(broker)) return [];
  if (store.dledgerFolder !== null)
    return [
      diagnosticAt(
        'dledger',
        broker,
        'brokerRole',
        `the broker has a fixed role, but ${store.path} contains ${store.dledgerFolder}, a DLedger commit log`,
      ),
    ];
  if (store.identity === null || store.epochs.length === 0) return [];
  return [
    diagnosticAt(
      'controller-mode',
      broker,
      'enableControllerMode',
      `the broker has a fixed role, but ${store.path} was used in controller mode`,
    ),
  ];
}

/**
 * Reports an epoch file or broker id that controller mode left in the store of a broker that no longer uses that mode.
 * Either file alone is reported, because an operator may have removed only one of them.
 */
function leftovers(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined || inControllerMode(broker)) return [];
  const found = [
    ...(store.epochs.length > 0 ? ['an epoch file'] : []),
    ...(store.identity === null ? [] : ['a broker id']),
  ];
  if (found.length === 0)
    return (store.unreadFiles ?? []).map((file) =>
      diagnosticAt('leftovers-unread', broker, 'storePathRootDir', `${file} is outside the store, and was not read`),
    );
  const text = `the broker is not in controller mode, but ${store.path} still has ${found.join(' and ')} from it`;
  return [diagnosticAt('leftovers', broker, 'storePathRootDir', text)];
}

const proof = 'no scenario changes the kind of a store';

export const rule: Rule = {
  title: 'A store is opened in the format in which it was written',
  cases: {
    'rocksdb-over-files': {
      severity: 'error',
      harm: 'data',
      finds: 'storeType = defaultRocksDB on a store whose queues are files (--store)',
      consequence:
        'The messages already in the store can no longer be consumed, because RocksDB has no consume queues for them.',
      remedy: markAdviceFromSource(
        'Check the store first. If it has messages that you need, keep storeType = default with rocksdbCQDoubleWriteEnable = true until all messages from before that change have expired. Then change the type.',
      ),
      link: 'https://github.com/apache/rocketmq/issues/8589',
      proof,
    },
    'files-over-rocksdb': {
      severity: 'error',
      harm: 'data',
      finds: 'file-based queues on a store whose queues are in RocksDB (--store)',
      consequence:
        'Messages that were written with RocksDB can no longer be consumed, because there are no consume queue files for them.',
      remedy: markAdviceFromSource(
        'Check the store first: it was written with storeType = defaultRocksDB, and still needs that setting.',
      ),
      link: 'https://github.com/apache/rocketmq/issues/8589',
      proof,
    },
    dledger: {
      severity: 'error',
      harm: 'data',
      finds: 'a fixed-role broker on a store with a DLedger commit log (--store)',
      consequence:
        'The broker starts without an error, but its messages are missing: they remain in a folder that it does not read.',
      remedy: markAdviceFromSource(
        'Check whether everything in the DLedger log was consumed. Until it has been, the group needs enableDLegerCommitLog = true, as before.',
      ),
      requirement: 'CTL-UPG-05',
      reason: 'A broker with a fixed role cannot read a DLedger store that has not been converted.',
      proof: { scenario: 'dledger-in-place-forced' },
    },
    'controller-mode': {
      severity: 'warning',
      finds: 'a fixed-role broker on a store that was used in controller mode (--store)',
      losesData: true,
      consequence:
        'The broker takes the role set in its file. If another replica was the last master, the messages that exist only on that replica are lost.',
      remedy: markAdviceFromSource(
        'Check whether the group is meant to leave controller mode. If not, set enableControllerMode = true again. If so, the replica with the longest commit log has to be the master.',
      ),
      reason: 'In controller mode any replica may have been the last master.',
      proof,
    },
    leftovers: {
      severity: 'warning',
      finds: 'an epoch file or a broker id in the store of a broker that has left controller mode (--store)',
      consequence:
        'If the group enters controller mode again, a slave truncates its commit log to the end of an old epoch. Once the files of that epoch have expired, it deletes its whole log.',
      remedy:
        'Check that the whole group has left controller mode. If so, before another upgrade, carry out "Set aside the files of controller mode" and the entry after it, from the rollback in the runbook that rehearse writes.',
      reason: 'Outside controller mode, a broker does not update its epochs when its log grows or expires.',
      proof,
    },
    'leftovers-unread': {
      severity: 'note',
      finds: 'a copy of a store whose epoch file or broker id would be elsewhere, outside controller mode (--store)',
      consequence: 'If an earlier attempt at controller mode has left it behind, the next one can erase a commit log.',
      remedy: "Check on the broker's host that it does not exist, or run the doctor there on the store itself.",
      reason: 'storePathEpochFile and storePathBrokerIdentity can name any path.',
      proof,
    },
  },
  check: ({ brokers }) => brokers.flatMap((broker) => queues(broker).concat(modes(broker), leftovers(broker))),
};
