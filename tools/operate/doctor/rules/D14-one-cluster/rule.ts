import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import { type ConfiguredGroup, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedMaster } from '../../../../model/deployment/fixed-roles.ts';
import { normalizedAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';

function shares(key: string, a: ConfiguredGroup, b: ConfiguredGroup): boolean {
  const addresses = (group: ConfiguredGroup) =>
    group.replicas.flatMap((broker) => splitAddresses(broker.text(key)).map(normalizedAddress));
  const first = addresses(a);
  return addresses(b).some((address) => first.includes(address));
}

export const rule: Rule = {
  title: 'Each brokerName is used in one cluster',
  cases: {
    controllers: {
      severity: 'error',
      finds: 'one brokerName in two clusters under the same controllers',
      consequence:
        "Controllers identify groups only by brokerName, so the replicas of both clusters become one group with one master, and truncate each other's logs.",
      remedy:
        'Check whether these are replicas of one group. If so, one cluster name is a typo. If they are separate groups, give each cluster its own controllers and NameServers. Do not rename a group that already has data.',
      requirement: 'CTL-ID-02',
      reason: 'brokerName identifies a group, regardless of its brokerClusterName.',
      proof: 'no scenario runs two clusters under one controller',
    },
    masters: {
      severity: 'error',
      finds: 'masters of two clusters with the same brokerName under the same NameServers',
      consequence:
        "NameServers keep one master per brokerName. The two masters alternate in the route, so clients of one cluster are sent to the other cluster's broker.",
      remedy:
        'Check which of the two can be restarted first, and give it and its slaves a different brokerName. Its messages and consumer offsets are preserved.',
      requirement: 'CTL-ID-02',
      reason: 'brokerName identifies a group, regardless of its brokerClusterName.',
      proof: 'no scenario runs two clusters under one NameServer',
    },
    namesrvs: {
      severity: 'warning',
      finds: 'one brokerName in two clusters under the same NameServers',
      consequence:
        "NameServers identify groups only by brokerName, so clients of one cluster are sent to the other cluster's brokers.",
      remedy:
        'Check their ids and addresses to see whether these are the master and slave of one group. If so, one cluster name is a typo, and a new brokerName would disconnect the slave from its master.',
      requirement: 'CTL-ID-02',
      reason: 'brokerName identifies a group, regardless of its brokerClusterName.',
      proof: 'no scenario runs two clusters under one NameServer',
    },
  },
  check: ({ groups }) =>
    groups.flatMap((group, i) => {
      const other = groups.slice(0, i).find(({ name, cluster }) => name === group.name && cluster !== group.cluster);
      if (other === undefined) return [];
      const broker = group.replicas[0]!;
      const text = `${group.name} has brokerClusterName = ${group.cluster} here, but ${other.cluster} in ${other.replicas[0]!.path}`;
      const isSwitching = [...group.replicas, ...other.replicas].some(inControllerMode);
      if (isSwitching && shares('controllerAddr', group, other))
        return [diagnosticAt('controllers', broker, 'brokerName', text)];
      if (!shares('namesrvAddr', group, other)) return [];
      const areMasters = [group, other].every(({ replicas }) => replicas.some(isFixedMaster));
      return [diagnosticAt(areMasters ? 'masters' : 'namesrvs', broker, 'brokerName', text)];
    }),
};
