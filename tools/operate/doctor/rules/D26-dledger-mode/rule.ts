import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { inControllerMode } from '../../../../model/deployment/deployment.ts';
import { inDLedgerMode } from '../../../../model/deployment/dledger-groups.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import { temporaryFolderPattern } from '../../analysis/host-folders.ts';
import { raftMembersOf } from '../../../../model/deployment/raft-members.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const key = 'enableDLegerCommitLog';
const deprecatedSince = '5.5.1';

function findProblems(broker: ConfFile): Diagnostic[] {
  if (!inDLedgerMode(broker)) return forgotten(broker);
  const id = broker.number('brokerId');
  const isRefused = broker.text('brokerRole') === 'SLAVE' && id <= 0;
  return [
    ...(isRefused
      ? [diagnosticAt('slave', broker, 'brokerRole', `brokerRole = SLAVE with brokerId ${id} in DLedger mode`)]
      : []),
    ...(broker.text('flushDiskType') === 'SYNC_FLUSH'
      ? [
          diagnosticAt(
            'flush',
            broker,
            'flushDiskType',
            'flushDiskType = SYNC_FLUSH, but DLedger mode ignores flushDiskType',
          ),
        ]
      : []),
    ...leaving(broker),
  ];
}

/** Advises leaving DLedger mode. The text is the same for every member, so that they merge into one finding. */
function leaving(broker: ConfFile): Diagnostic[] {
  if (gte(broker.version, deprecatedSince)) return [diagnosticAt('deprecated', broker, key, `${key} = true`)];
  return isTrial(broker) ? [] : [diagnosticAt('leave', broker, key, `${key} = true`)];
}

/**
 * Whether this is a demo setup like RocketMQ's samples: all members on loopback, and the store in a temporary folder.
 */
function isTrial(broker: ConfFile): boolean {
  const members = raftMembersOf(broker);
  return members.every(({ host }) => isLoopback(host)) && temporaryFolderPattern.test(broker.text('storePathRootDir'));
}

/** Reports a peer list without enableDLegerCommitLog, unless the mode is explicitly turned off. */
function forgotten(broker: ConfFile): Diagnostic[] {
  const members = broker.given('dLegerPeers')?.value.trim() ?? '';
  const isMentioned = broker.facts.pairs.some((pair) => /^enableDLed?gerCommitLog$/i.test(pair.key));
  if (members === '' || isMentioned || inControllerMode(broker)) return [];
  return [
    missingSettingDiagnostic('off', broker, [key, 'true'], 'dLegerPeers', `dLegerPeers is set, but ${key} is not`),
  ];
}

const noScenario = 'no scenario starts a DLedger group with this error';
const wayOut = `Plan the migration to controller mode. Switchlab's convert command preserves all messages; see docs/leave-dledger.md for the steps.`;

export const rule: Rule = {
  title: 'A broker in a DLedger group runs in DLedger mode and has no fixed role',
  cases: {
    off: {
      severity: 'error',
      finds: 'members of a DLedger group without enableDLegerCommitLog',
      consequence: 'The broker runs as a standalone master: its messages have no replica, and there is no failover.',
      remedy: markAdviceFromSource(
        'Check whether the broker already has messages. A new broker only needs enableDLegerCommitLog = true. Existing messages stay in the old commit log and are not replicated to the other members.',
      ),
      reason: 'DLedger settings take effect only in DLedger mode.',
      proof: noScenario,
    },
    slave: {
      severity: 'error',
      harm: 'start',
      finds: 'brokerRole = SLAVE without a brokerId above 0 in DLedger mode',
      consequence: 'The broker exits at start with code 253: "Slave\'s brokerId must be > 0".',
      remedy: 'Remove brokerRole and brokerId: the group elects its master, and ids are derived from dLegerSelfId.',
      reason: 'The broker checks the role before it checks the mode.',
      proof: noScenario,
    },
    flush: {
      severity: 'warning',
      harm: 'misled',
      finds: 'flushDiskType = SYNC_FLUSH in DLedger mode',
      consequence:
        'Sends do not wait for the disk. If a majority of the group loses power at once, the last acknowledged messages can be lost.',
      remedy: markAdviceFromSource(
        'Remove the line, and check that the members do not share a power supply. In controller mode, sends can wait for the disk.',
      ),
      reason: 'DLedger flushes its log in the background.',
      proof: noScenario,
    },
    leave: {
      severity: 'note',
      harm: 'advice',
      finds: 'DLedger mode up to 5.5.0',
      consequence: 'This release supports it. RocketMQ 5.5.1 deprecates it in favour of controller mode.',
      remedy: wayOut,
      link: 'https://github.com/apache/rocketmq/issues/10641',
      proof: noScenario,
    },
    deprecated: {
      severity: 'note',
      harm: 'advice',
      finds: 'DLedger mode from 5.5.1 on, which deprecates it',
      consequence: 'It works as before. New clusters use controller mode, and a later release may drop this one.',
      remedy: wayOut,
      link: 'https://github.com/apache/rocketmq/issues/10641',
      proof: noScenario,
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
