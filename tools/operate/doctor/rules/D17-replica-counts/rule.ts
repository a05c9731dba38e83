import { countWithNoun } from '../../../../base/text/units.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { markAdviceFromSource, markAdviceAsProved } from '../../../../model/known-issues/advice-basis.ts';
import { ineffectiveInSyncReplicasDiagnostics } from './ineffective-counts.ts';

function findProblems(broker: ConfFile, replicas: number) {
  const least = broker.number('minInSyncReplicas');
  const acks = broker.number('inSyncReplicas');
  const beside = `but the files define only ${countWithNoun(replicas, 'replica')} that can be in sync`;
  const diagnostics = [];
  if (least > replicas)
    diagnostics.push(diagnosticAt('min-above', broker, 'minInSyncReplicas', `minInSyncReplicas = ${least}, ${beside}`));
  else if (least > 1 && least === replicas) {
    diagnostics.push(diagnosticAt('min-all', broker, 'minInSyncReplicas', `minInSyncReplicas = ${least}, ${beside}`));
  }
  if (acks <= 1 || broker.flag('duplicationEnable')) return diagnostics;
  if (broker.flag('allAckInSyncStateSet')) {
    diagnostics.push(
      diagnosticAt('acks-ignored', broker, 'inSyncReplicas', `inSyncReplicas = ${acks} with allAckInSyncStateSet`),
    );
  } else if (acks > replicas) {
    diagnostics.push(diagnosticAt('acks-above', broker, 'inSyncReplicas', `inSyncReplicas = ${acks}, ${beside}`));
  } else if (acks === replicas) {
    diagnostics.push(diagnosticAt('acks-all', broker, 'inSyncReplicas', `inSyncReplicas = ${acks}, ${beside}`));
  }
  return diagnostics;
}

function group({ replicas }: ConfiguredGroup) {
  const switching = replicas.filter(inControllerMode);
  const full = switching.filter((broker) => !broker.flag('asyncLearner'));
  const [first, ...others] = full;
  const differ = others.filter((broker) => broker.number('minInSyncReplicas') !== first!.number('minInSyncReplicas'));
  return [
    ...full.flatMap((broker) => findProblems(broker, full.length)),
    ...differ.map((broker) => {
      const counts = `${broker.number('minInSyncReplicas')} here, but ${first!.number('minInSyncReplicas')} in ${first!.path}`;
      return diagnosticAt('min-differs', broker, 'minInSyncReplicas', `minInSyncReplicas is ${counts}`);
    }),
  ];
}

export const rule: Rule = {
  title: 'A group has at least one more replica than must be in sync',
  cases: {
    'min-above': {
      severity: 'error',
      finds: 'minInSyncReplicas above the number of replicas, not counting learners',
      consequence:
        'The group refuses every message that has WAIT=true, the default, with "in-sync replicas not enough".',
      remedy: 'Lower minInSyncReplicas, or add replicas (and pass the files of all replicas to the doctor).',
      requirement: 'CTL-BRK-19',
      proof: { scenario: 'min-in-sync-at-start' },
    },
    'min-all': {
      severity: 'note',
      harm: 'advice',
      finds: 'minInSyncReplicas equal to the number of replicas',
      consequence: 'While one replica is down, the group refuses every message.',
      remedy:
        'Keep it if that is intended; otherwise lower it by one. That keeps the group writable, but weakens its protection against data loss: see docs/concepts.md#recommended-configuration.',
      requirement: 'CTL-BRK-19',
      proof: { scenario: 'min-in-sync-refuses' },
    },
    'min-differs': {
      severity: 'warning',
      finds: 'replicas of one group with different minInSyncReplicas',
      consequence: 'After a failover, the group needs a different number of in-sync replicas to accept messages.',
      remedy: 'Use the same value on every replica.',
      requirement: 'CTL-PAR-08',
      proof: { scenario: 'min-in-sync-of-three' },
    },
    'acks-above': {
      severity: 'error',
      finds: 'inSyncReplicas above the number of replicas',
      consequence: 'Every message is stored, but the send returns FLUSH_SLAVE_TIMEOUT.',
      remedy: markAdviceFromSource('Lower inSyncReplicas, or set allAckInSyncStateSet = true instead.'),
      requirement: 'CTL-PAR-05',
      proof: { scenario: 'in-sync-replicas-time-out' },
    },
    'acks-all': {
      severity: 'warning',
      finds: 'inSyncReplicas equal to the number of replicas',
      consequence: 'While one replica is down, every send returns FLUSH_SLAVE_TIMEOUT.',
      remedy: markAdviceFromSource(
        'Set allAckInSyncStateSet = true instead: the master then waits only for the replicas that are in sync.',
      ),
      requirement: 'CTL-PAR-05',
      proof: { scenario: 'in-sync-replicas-time-out' },
    },
    'acks-ignored': {
      severity: 'note',
      harm: 'misled',
      finds: 'inSyncReplicas with allAckInSyncStateSet',
      consequence: 'inSyncReplicas is ignored.',
      remedy: 'Remove it; minInSyncReplicas is the lower limit.',
      requirement: 'CTL-BRK-18',
      proof: { scenario: 'all-ack-ignores-in-sync-replicas' },
    },
    'acks-async': {
      severity: 'warning',
      harm: 'misled',
      losesData: true,
      finds: 'inSyncReplicas in a group whose fixed master is an ASYNC_MASTER, the default',
      consequence:
        'inSyncReplicas has no effect. Sends return SEND_OK even if no slave runs, so a message can have only one copy.',
      remedy: `Check that a slave replicates from the master, because sends will fail without one. ${markAdviceAsProved(['sync-master'], 'Then set brokerRole = SYNC_MASTER on the master.')} If one copy is enough, remove inSyncReplicas instead.`,
      requirement: 'CTL-PAR-01',
      proof: { scenario: 'fixed-master-loses-slave/async-master' },
    },
    'acks-duplication': {
      severity: 'warning',
      harm: 'misled',
      losesData: true,
      finds: 'inSyncReplicas with duplicationEnable',
      consequence: 'inSyncReplicas has no effect: the master waits for no slave.',
      remedy: markAdviceFromSource(
        'Remove duplicationEnable, unless your own code replicates the log. If it does, remove inSyncReplicas.',
      ),
      reason: 'CommitLog#needHandleHA is false with duplicationEnable.',
      proof: 'the lab runs no broker with duplicationEnable',
    },
    'acks-dledger': {
      severity: 'note',
      harm: 'misled',
      finds: 'inSyncReplicas in DLedger mode',
      consequence: 'inSyncReplicas has no effect: the leader always waits for a majority of dLegerPeers.',
      remedy: 'Remove it.',
      reason: 'DLedgerCommitLog does not read inSyncReplicas.',
      proof: 'no scenario sets it in DLedger mode',
    },
  },
  check: ({ groups }) => [...groups.flatMap(group), ...groups.flatMap(ineffectiveInSyncReplicasDiagnostics)],
};
