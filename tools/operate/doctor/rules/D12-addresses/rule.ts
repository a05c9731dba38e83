import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isLoopback, isWildcard } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { replicationAddressesOf, brokerReplicatingAt } from '../../../../model/deployment/addresses.ts';

const keys = ['brokerIP1', 'brokerIP2'] as const;

/** Whether a replica on another machine may connect to the broker's HA port. */
function isReplicated(broker: ConfFile, deployment: Deployment): boolean {
  const replicas = deployment.groups.find((group) => group.replicas.includes(broker))?.replicas ?? [];
  if (replicas.length < 2) return inControllerMode(broker);
  const brokerHost = deployment.hostOf(broker);
  const areTogether = brokerHost !== null && replicas.every((other) => deployment.hostOf(other) === brokerHost);
  return !areTogether && !broker.flag('enableDLegerCommitLog');
}

function announced(broker: ConfFile, deployment: Deployment) {
  const given = keys.flatMap((key) => {
    const host = broker.given(key)?.value.trim() ?? '';
    return host === '' ? [] : [{ key, host }];
  });
  const wildcard = given.find(({ host }) => isWildcard(host));
  if (wildcard !== undefined)
    return [diagnosticAt('wildcard', broker, wildcard.key, `${wildcard.key} = ${wildcard.host}`)];
  // Skip containers with their own network. Rule D30 checks their addresses, which depend on the published ports.
  if (broker.facts.workload?.docker !== undefined && !broker.facts.workload.onHostNetwork) return [];
  const loopback = given.find(({ host }) => isLoopback(host));
  const other = deployment.otherHostThan(broker);
  if (loopback !== undefined && other !== null) {
    return [
      diagnosticAt(
        'loopback',
        broker,
        loopback.key,
        `${loopback.key} = ${loopback.host} cannot be reached from the cluster's other machines, such as ${other}`,
      ),
    ];
  }
  const empty = broker.given('brokerIP1');
  if (empty?.value.trim() === '' && other !== null)
    return [diagnosticAt('empty', broker, 'brokerIP1', 'brokerIP1 has no value')];
  const [first, second] = given;
  if (first?.key !== 'brokerIP1' || second !== undefined || isLoopback(first.host)) return [];
  if (!isReplicated(broker, deployment)) return [];
  const value = broker.isUnresolved('brokerIP1') ? 'is set' : `= ${first.host}`;
  return [diagnosticAt('ha-unset', broker, 'brokerIP1', `brokerIP1 ${value}, but brokerIP2 is not set`)];
}

/** Merges all `ha-unset` diagnostics into one, since brokerIP2 is usually missing from every file. */
function mergeHaUnsetDiagnostics(found: readonly Diagnostic[]): Diagnostic[] {
  const [first, ...others] = found.filter((diagnostic) => diagnostic.case === 'ha-unset');
  if (first === undefined) return [...found];
  const places = others.map(({ file, line }) => ({ path: file.path, line }));
  return [...found.filter((diagnostic) => diagnostic.case !== 'ha-unset'), { ...first, places }];
}

/** Reports a fixed-role slave whose haMasterAddress matches no master of its group. */
function fixedMaster({ replicas }: ConfiguredGroup) {
  const masters = replicas.filter((broker) => broker.text('brokerRole') !== 'SLAVE');
  const known = masters
    .filter((master) => master.given('brokerIP2') ?? master.given('brokerIP1'))
    .flatMap(replicationAddressesOf);
  const slaves = replicas.filter((broker) => broker.text('brokerRole') === 'SLAVE' && !inControllerMode(broker));
  return slaves.flatMap((slave) => {
    const configured = slave.given('haMasterAddress')?.value.trim() ?? '';
    if (configured.length < 6 || known.length === 0 || brokerReplicatingAt(configured, masters)) return [];
    return [
      diagnosticAt(
        'ha-master',
        slave,
        'haMasterAddress',
        `haMasterAddress = ${configured}, but the master's HA address is ${known.join(' and ')}`,
      ),
    ];
  });
}

export const rule: Rule = {
  title: 'Slaves, controllers and clients can reach the addresses that a broker announces',
  cases: {
    wildcard: {
      severity: 'error',
      finds: '0.0.0.0 as brokerIP1 or brokerIP2',
      consequence: 'The broker announces exactly this address, so clients and slaves connect to their own machines.',
      remedy: 'Announce the address of this machine; bindAddress controls where the broker listens.',
      requirement: 'CTL-DSN-20',
      reason: 'Clients connect to the address in brokerIP1, and slaves replicate from the address in brokerIP2.',
      proof: { scenario: 'one-way-partition' },
    },
    loopback: {
      severity: 'error',
      finds: 'a loopback address as brokerIP1 or brokerIP2, while other servers are on other machines',
      consequence:
        'Other machines connect to themselves instead of to this broker. A slave that does so never gets in sync and is never elected.',
      remedy: 'Announce an address that the other machines can reach.',
      requirement: 'CTL-DSN-20',
      reason: 'Clients connect to the address in brokerIP1, and slaves replicate from the address in brokerIP2.',
      proof: { scenario: 'one-way-partition' },
    },
    empty: {
      severity: 'error',
      finds: 'brokerIP1 without a value, while other servers are on other machines',
      consequence:
        'The broker announces ":10911", without an address, so clients and slaves on other machines connect to themselves.',
      remedy: 'Set brokerIP1 to the address of this machine, or remove the line.',
      requirement: 'CTL-DSN-20',
      reason: 'Clients connect to the address in brokerIP1, and slaves replicate from the address in brokerIP2.',
      proof: { scenario: 'one-way-partition' },
    },
    'ha-unset': {
      severity: 'warning',
      harm: 'advice',
      finds: 'brokerIP1 without brokerIP2, on a broker that others replicate from',
      consequence:
        'The broker announces the address of its first network interface for replication. That interface may be a bridge or belong to another network.',
      remedy: 'Set brokerIP2 too.',
      requirement: 'CTL-DSN-20',
      reason: 'Clients connect to the address in brokerIP1, and slaves replicate from the address in brokerIP2.',
      proof: { scenario: 'one-way-partition' },
    },
    'ha-master': {
      severity: 'error',
      finds: "a fixed-role slave whose haMasterAddress is not its master's HA address",
      consequence:
        'The slave keeps connecting to that address, regardless of what the NameServers report, and replicates nothing.',
      remedy: "Use the master's brokerIP2 and HA port (listenPort + 1 unless haListenPort is set), or remove the line.",
      requirement: 'CTL-PAR-01',
      reason: 'haMasterAddress overrides the address that the NameServers report.',
      proof: { scenario: 'fixed-slave-serves' },
    },
  },
  check: (deployment) => [
    ...mergeHaUnsetDiagnostics(deployment.brokers.flatMap((broker) => announced(broker, deployment))),
    ...deployment.groups.flatMap(fixedMaster),
  ],
};
