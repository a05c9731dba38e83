import { controllerAddressKey } from '../../../../model/deployment/controllers.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { controllerDomains } from '../../../../model/deployment/failure-domains.ts';
import {
  type HostLoss,
  hostLossesOf,
  isSingleHostCluster,
  type LossEffect,
} from '../../../../model/deployment/host-losses.ts';
import { failureDomainsText, hostLossEffectsText } from '../../analysis/loss-text.ts';
import { type Diagnostic, diagnosticAt, type Rule } from '../../rule.ts';

function keyOf({ kind, file }: LossEffect): string {
  if (file.role !== 'broker') return controllerAddressKey(file);
  if (kind === 'no-failover' || kind === 'controller-majority') return 'controllerAddr';
  if (kind === 'needed-slave') return file.release === 'old' ? 'brokerRole' : 'inSyncReplicas';
  return kind === 'all-namesrvs' ? 'namesrvAddr' : 'brokerName';
}

/**
 * Whether another finding already reports this loss of the controller majority: either the finding that a group cannot
 * fail over, or rule D2's finding about two controllers.
 */
function isReportedElsewhere({ kind, file }: LossEffect, { effects }: HostLoss, deployment: Deployment): boolean {
  if (kind !== 'controller-majority') return false;
  const group = deployment.controllerGroups.find((files) => files.includes(file));
  return (
    effects.some((effect) => effect.kind === 'no-failover') ||
    (group !== undefined && controllerDomains(deployment, group).length === 2)
  );
}

export const rule: Rule = {
  title: 'The loss of one host or pod does not stop what has a spare server',
  cases: {
    'all-replicas': {
      severity: 'warning',
      harm: 'advice',
      finds: 'all replicas of a group on one host or in one pod',
      consequence: 'No replica can serve in place of another, so the group can be neither written nor read.',
      remedy: 'Run each replica of the group on another host, and in a pod of its own.',
      requirement: 'CTL-RIP-02',
      proof: 'a group without a running replica cannot fail over',
    },
    'spare-replicas': {
      severity: 'warning',
      harm: 'advice',
      finds: 'so many replicas on one host or in one pod that the others cannot accept writes',
      consequence: 'Only learners remain, or fewer replicas than a send needs.',
      remedy: 'Run each replica of the group on another host, and in a pod of its own.',
      requirement: 'CTL-BRK-19',
      proof: 'conformance --cluster tests the loss of each host',
    },
    'dledger-majority': {
      severity: 'warning',
      harm: 'advice',
      finds: 'half of a DLedger group or more on one host or in one pod',
      consequence: 'The remaining members elect no leader.',
      remedy: 'Run three members on three hosts.',
      reason: 'Raft needs more than half of the members.',
      proof: 'conformance --cluster tests the loss of each host',
    },
    'no-failover': {
      severity: 'warning',
      harm: 'advice',
      finds: 'a replica that shares its host or pod with half of the controllers or more',
      consequence:
        'The controllers lose their majority just when the group needs them, so the outage lasts until the host is back.',
      remedy: 'Run three controllers on three hosts. The third host needs only a controller.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'two-sites-majority-lost' },
    },
    'controller-majority': {
      severity: 'warning',
      harm: 'advice',
      finds: 'half of the controllers or more on one host or in one pod',
      consequence: 'Brokers keep working, but a failed master is not replaced.',
      remedy: 'Run three controllers on three hosts.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'traffic-without-controller' },
    },
    'all-namesrvs': {
      severity: 'warning',
      harm: 'advice',
      finds: 'several NameServers, all on one host or in one pod',
      consequence: 'New clients find no broker, and running ones find no new master.',
      remedy: 'Run a NameServer on another host.',
      reason: 'Clients get their routes only from NameServers.',
      proof: 'conformance --cluster tests the loss of each host',
    },
    'one-host': {
      severity: 'note',
      harm: 'advice',
      finds: 'a whole cluster with replicas on one named host, not on loopback',
      consequence: 'The replicas protect only against the failure of a process.',
      remedy: 'Unless this is a test cluster, run each replica of a group on another host.',
      requirement: 'CTL-RIP-02',
      proof: 'a group without a running replica cannot fail over',
    },
    'needed-slave': {
      severity: 'note',
      harm: 'advice',
      finds: 'a fixed-role SYNC_MASTER without a spare slave',
      consequence:
        'While the slave is down, sends return FLUSH_SLAVE_TIMEOUT (SLAVE_NOT_AVAILABLE in 4.9). While the master is down, writes stop, including the acknowledgements of POP and gRPC consumers.',
      remedy:
        'Keep it if every message needs its copies. Another slave, on another host, lets sends succeed without this one.',
      requirement: 'CTL-PAR-01',
      proof: { scenario: 'fixed-master-loses-slave' },
    },
  },
  check(deployment) {
    const losses = hostLossesOf(deployment);
    if (isSingleHostCluster(losses)) return oneHost(losses[0]!);
    return losses.flatMap((loss) =>
      loss.effects
        .filter((effect) => effect.kind in rule.cases && !isReportedElsewhere(effect, loss, deployment))
        .map((effect) => {
          const text = `if ${failureDomainsText([loss.domain])} is lost, ${hostLossEffectsText([effect])}`;
          return diagnosticAt(effect.kind, effect.file, keyOf(effect), text);
        }),
    );
  },
};

function oneHost({ domain, effects }: HostLoss): Diagnostic[] {
  const replicated = effects.find(({ kind }) => kind === 'all-replicas');
  if (replicated === undefined || domain.kind !== 'host') return [];
  return [
    diagnosticAt('one-host', replicated.file, 'brokerName', `if host ${domain.name} is lost, the whole cluster stops`),
  ];
}
