import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, isIpAddress, normalizedAddress } from '../../../../model/deployment/host.ts';
import { isDeployed } from '../../analysis/is-deployed.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const cluster = 'rocketMQClusterName';
const namesrvs = 'namesrvAddr';

interface Brokers {
  readonly clusters: readonly string[];
  readonly namesrvs: readonly string[];
}

function brokersOf({ brokers }: Deployment): Brokers {
  return {
    clusters: [...new Set(brokers.map((broker) => broker.text('brokerClusterName')))],
    namesrvs: [...new Set(brokers.flatMap((broker) => splitAddresses(broker.text(namesrvs)).map(normalizedAddress)))],
  };
}

function otherCluster(proxy: ConfFile, { clusters }: Brokers): Diagnostic[] {
  const proxyCluster = proxy.text(cluster);
  if (clusters.length === 0 || clusters.includes(proxyCluster)) return [];
  const wording =
    proxy.given(cluster) === undefined
      ? `${cluster} is not set and defaults to ${proxyCluster}`
      : `${cluster} = ${proxyCluster}`;
  const text = `${wording}, but the brokers belong to ${clusters.join(' and ')}`;
  const remedy =
    clusters.length === 1
      ? `Write "${cluster}": "${clusters[0]}" here.`
      : `Set "${cluster}" to the cluster that this proxy serves.`;
  return [{ ...diagnosticAt('cluster', proxy, cluster, text), remedy }];
}

/** Reports a proxy that shares no NameServer with the brokers. Only IP addresses are compared. */
function otherNamesrvs(proxy: ConfFile, { namesrvs: theirs }: Brokers): Diagnostic[] {
  const proxyNamesrvs = splitAddresses(proxy.text(namesrvs)).map(normalizedAddress);
  const areAllIpAddresses = [proxyNamesrvs, theirs].every(
    (list) => list.length > 0 && list.every((address) => isIpAddress(parseEndpoint(address)?.host ?? '')),
  );
  if (!areAllIpAddresses || proxyNamesrvs.some((address) => theirs.includes(address))) return [];
  const text = `${namesrvs} = ${proxyNamesrvs.join(';')}, but the brokers register with ${theirs.join(' and ')}`;
  return [diagnosticAt('namesrvs', proxy, namesrvs, text)];
}

/** Reports brokers that lack a feature that proxies need. */
function unfit(brokers: readonly ConfFile[]): Diagnostic[] {
  return brokers.flatMap((broker) => {
    if (broker.release === 'old')
      return [diagnosticAt('old-broker', broker, 'brokerName', `a ${broker.version} broker behind a proxy`)];
    return (['timerWheelEnable', 'clusterTopicEnable', 'brokerTopicEnable'] as const)
      .filter((key) => !broker.flag(key))
      .map((key) =>
        diagnosticAt(
          key === 'timerWheelEnable' ? 'no-timer' : 'no-route',
          broker,
          key,
          `${key} = false behind a proxy`,
        ),
      );
  });
}

const proof = 'no scenario gives a proxy these settings';

export const rule: Rule = {
  title: 'A proxy belongs to the cluster of its brokers',
  cases: {
    cluster: {
      severity: 'error',
      harm: 'start',
      finds: 'a rocketMQClusterName that no broker has',
      consequence:
        'The proxy finds no broker for its own topic, and exits with code 1: "create system broadcast topic DefaultHeartBeatSyncerTopic failed on cluster".',
      remedy: "Use the brokers' brokerClusterName.",
      reason: 'A proxy queries the NameServers for the brokers of that cluster.',
      proof,
    },
    namesrvs: {
      severity: 'error',
      harm: 'start',
      finds: 'a proxy and brokers without a NameServer in common',
      consequence: "The proxy's NameServers know none of these brokers, so the proxy does not start.",
      remedy: 'Use the same namesrvAddr as the brokers.',
      reason: 'NameServers do not share data: a broker is known only to those that it registers with.',
      proof,
    },
    'old-broker': {
      severity: 'error',
      finds: 'a 4.x broker behind a proxy',
      consequence:
        'gRPC clients receive nothing. The proxy consumes with POP requests, which the broker rejects with "request type 200050 not supported".',
      remedy: 'Upgrade the brokers to 5.x before clients use the proxy.',
      reason: 'POP was added in 5.0.',
      proof,
    },
    'no-timer': {
      severity: 'error',
      finds: 'timerWheelEnable = false on a broker behind a proxy',
      consequence: 'gRPC clients receive nothing, and delayed messages are refused.',
      remedy: 'Remove the line: true is the default.',
      reason: 'Messages that a consumer has not acknowledged wait in the timer.',
      proof,
    },
    'no-route': {
      severity: 'error',
      finds: 'clusterTopicEnable or brokerTopicEnable = false on a broker behind a proxy',
      consequence: 'The proxy cannot find the brokers of its cluster, or the broker that a message came from.',
      remedy: 'Remove the line: true is the default.',
      reason: 'A proxy finds brokers through the routes of these topics.',
      proof,
    },
  },
  check: (deployment) => {
    const brokers = brokersOf(deployment);
    // A proxy in LOCAL mode uses its embedded broker, and looks for no others.
    const proxies = deployment.files.filter(({ role }) => role === 'proxy');
    const looking = proxies.filter((proxy) => proxy.text('proxyMode') !== 'LOCAL');
    if (looking.length === 0) return [];
    return unfit(deployment.brokers.filter(isDeployed)).concat(
      looking.flatMap((proxy) => otherCluster(proxy, brokers).concat(otherNamesrvs(proxy, brokers))),
    );
  },
};
