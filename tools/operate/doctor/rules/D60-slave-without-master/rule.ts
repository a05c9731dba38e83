import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import { FuzzyNameIndex } from '../../analysis/alike-names.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isFixedMaster, isFixedSlave, slavesWithoutMaster } from '../../../../model/deployment/fixed-roles.ts';
import { parseEndpoint, isIpAddress, normalizedAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const name = 'brokerName';
const cluster = 'brokerClusterName';

function withoutMaster(deployment: Deployment): Diagnostic[] {
  const masters = deployment.brokers.filter(isFixedMaster);
  const named = masters.filter((master) => master.given(name) !== undefined);
  const alike = new FuzzyNameIndex(named.map((master) => [master.text(name), master]));
  const hosts = new Set(masters.map((master) => deployment.hostOf(master)));
  return slavesWithoutMaster(deployment.groups).flatMap((slave) => {
    if (slave.given(name) === undefined)
      return named.length === 0
        ? []
        : [diagnosticAt('unnamed', slave, name, `${name} is not set, so the slave uses its host name`)];
    const slaveValue = slave.text(name);
    const meant = alike.find(slaveValue);
    if (meant !== undefined) return [otherName(slave, meant)];
    // Report the slave only if a master on another machine was given too. With the files of only one machine, the
    // slave's master is probably just not among them.
    const host = deployment.hostOf(slave);
    const isElsewhere = host !== null && [...hosts].some((other) => other !== null && other !== host);
    if (!isElsewhere) return [];
    const diagnostic = diagnosticAt(
      'no-master',
      slave,
      name,
      `${name} = ${slaveValue}, but none of the files defines a master with that name`,
    );
    const remedy = remedyFor(slave, deployment);
    return [remedy === null ? diagnostic : { ...diagnostic, remedy }];
  });
}

/**
 * Returns a remedy that suggests attaching the slave to the master in its cluster that has no slave; null unless there
 * is exactly one such master.
 */
function remedyFor(slave: ConfFile, { groups }: Deployment): string | null {
  const masters = groups.flatMap(({ replicas }) => (replicas.length === 1 ? replicas.filter(isFixedMaster) : []));
  const [master, ...others] = masters.filter((master) => master.text(cluster) === slave.text(cluster));
  if (master === undefined || others.length > 0 || shareNamesrv(master, slave) === false) return null;
  return `Check which master this slave belongs to. If it is the one in ${master.path}, make sure that this slave's commitlog folder is empty, and set ${name} = ${master.text(name)} here. Otherwise pass its master's file too.`;
}

function otherName(slave: ConfFile, meant: ConfFile): Diagnostic {
  const master = meant.text(name);
  const text = `${name} = ${slave.text(name)}, but its master in ${meant.path} is named ${master}`;
  const remedy = `Check that this slave's commitlog folder is empty, then set ${name} = ${master} here.`;
  return { ...diagnosticAt('other-name', slave, name, text), remedy };
}

/** Whether two brokers register with a common NameServer; null if host names make that undecidable. */
function shareNamesrv(a: ConfFile, b: ConfFile): boolean | null {
  const [firstAddresses, theirs] = [a, b].map((broker) =>
    splitAddresses(broker.text('namesrvAddr')).map(normalizedAddress),
  );
  if (firstAddresses!.some((address) => theirs!.includes(address))) return true;
  const lists = [firstAddresses!, theirs!];
  const areKnown = lists.every(
    (list) => list.length > 0 && list.every((address) => isIpAddress(parseEndpoint(address)?.host ?? '')),
  );
  return areKnown ? false : null;
}

function otherNamesrvs(slave: ConfFile, master: ConfFile): Diagnostic {
  const key = 'namesrvAddr';
  const text = `${key} = ${slave.text(key)}, but the master in ${master.path} registers with ${master.text(key)}`;
  return {
    ...diagnosticAt('other-namesrvs', slave, key, text),
    remedy: `Set ${key} = ${master.text(key)} here, the same as on the master.`,
  };
}

/** Reports a slave that has its master's brokerName, but another cluster name or other NameServers. */
function mismatchedSlaveDiagnostics({ brokers, namesrvs }: Deployment): Diagnostic[] {
  const masters = Map.groupBy(brokers.filter(isFixedMaster), (broker) => broker.text(name));
  return brokers.filter(isFixedSlave).flatMap((slave) => {
    const namesakes = slave.given(name) === undefined ? [] : (masters.get(slave.text(name)) ?? []);
    const master = namesakes.find((other) => shareNamesrv(other, slave) !== false);
    if (master === undefined) return namesakes.slice(0, 1).map((other) => otherNamesrvs(slave, other));
    if (namesakes.some((other) => other.text(cluster) === slave.text(cluster))) return [];
    const its = master.text(cluster);
    const text = `${cluster} = ${slave.text(cluster)}, but its master in ${master.path} has ${its}`;
    const remedy = `Check which of the two names clients and scripts use, and set it in both files. If the master's name is correct, set ${cluster} = ${its} here.`;
    const areOld = (namesrvs.length === 0 ? [slave] : namesrvs).every(({ release }) => release === 'old');
    return [{ ...diagnosticAt(areOld ? 'two-clusters' : 'other-cluster', slave, cluster, text), remedy }];
  });
}

export const rule: Rule = {
  title: 'A slave has the same brokerName and brokerClusterName as its master',
  cases: {
    'other-name': {
      severity: 'error',
      finds: "a fixed-role slave whose brokerName is similar to the master's but not identical",
      consequence:
        'A slave belongs to the master with the same brokerName. No master has this name, so the slave replicates nothing and its intended master has no slave.',
      remedy: "Check that the slave's commitlog folder is empty, then give it its master's brokerName.",
      reason: 'NameServers give a slave the address of the master that has the same brokerName.',
      proof: 'a slave with a different name would wait for a master forever',
      leadsTo: ['D18/waits-for-nobody', 'D18/waits-in-vain'],
    },
    unnamed: {
      severity: 'error',
      finds: 'a fixed-role slave without a brokerName, while the masters have one',
      consequence:
        'The slave uses its host name, and no master has that name. The slave replicates nothing, and its intended master has no slave.',
      remedy: "Check which master the slave belongs to, and use that master's brokerName.",
      reason: 'NameServers give a slave the address of the master that has the same brokerName.',
      proof: 'a slave with a different name would wait for a master forever',
      leadsTo: ['D18/waits-for-nobody', 'D18/waits-in-vain'],
    },
    'no-master': {
      severity: 'warning',
      finds: 'a fixed-role slave whose brokerName matches no master, although files from several machines were given',
      consequence: 'A slave replicates nothing unless a master has the same brokerName.',
      remedy: "Check which master this slave belongs to. Pass that master's file too, or use its brokerName here.",
      reason: 'NameServers give a slave the address of the master that has the same brokerName.',
      proof: 'a slave with a different name would wait for a master forever',
    },
    'other-cluster': {
      severity: 'error',
      finds: "a slave whose brokerClusterName does not exactly match its master's, with NameServers from 5.0 on",
      consequence:
        'NameServers do not tell the slave where its master is. The slave replicates nothing ("HAClient connect to master null failed"), and its master has no slave.',
      remedy: 'Check which of the two names clients and scripts use, and set it in both files.',
      reason: "From 5.0 on, NameServers look for the master in the slave's cluster.",
      proof: 'no scenario gives master and slave different cluster names',
      leadsTo: ['D14/namesrvs'],
    },
    'other-namesrvs': {
      severity: 'error',
      finds: 'a slave that shares no NameServer with its master',
      consequence:
        "The slave's NameServers do not know its master. The slave replicates nothing, and its master has no slave.",
      remedy: 'List the same NameServers in every file of a cluster.',
      reason: "NameServers do not share data, and a slave gets its master's address from them.",
      proof: 'a slave with a different name would wait for a master forever',
      leadsTo: ['D18/waits-for-nobody'],
    },
    'two-clusters': {
      severity: 'warning',
      finds: 'the same, with 4.x NameServers',
      consequence:
        'The slave replicates from its master, and NameServers list both brokers in both clusters. From 5.0 on, the slave does not find its master.',
      remedy: 'Check which of the two names clients and scripts use, and set it in both files.',
      reason: "From 5.0 on, NameServers look for the master in the slave's cluster.",
      proof: 'no scenario gives master and slave different cluster names',
      leadsTo: ['D14/namesrvs'],
    },
  },
  check: (deployment) => [...withoutMaster(deployment), ...mismatchedSlaveDiagnostics(deployment)],
};
