import type { ReplicatedTables, BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer, abbreviatedList } from '../../live/at-server.ts';
import { groupsOf } from '../../../../model/cluster/groups.ts';
import { countWithNoun } from '../../../../base/text/units.ts';

/** System topics and groups, which each broker maintains for itself. */
const systemNamePattern = /^(rmq_sys_|RMQ_SYS_|CID_RMQ_SYS_|%LMQ%)|@(CID_RMQ_SYS_|%LMQ%)/;

function lackedBy(slave: BrokerSnapshot, master: BrokerSnapshot, kind: keyof ReplicatedTables): string[] {
  const slaveTable = slave.tables?.[kind];
  const masterTable = master.settled?.[kind];
  if (slaveTable === undefined || masterTable === undefined) return [];
  return [...masterTable].filter((name) => !slaveTable.has(name) && !systemNamePattern.test(name));
}

function checkSlave(slave: BrokerSnapshot, master: BrokerSnapshot): Diagnostic[] {
  const topics = lackedBy(slave, master, 'topics');
  const groups = lackedBy(slave, master, 'groups');
  const names = [
    topics.length === 0 ? '' : `${countWithNoun(topics.length, 'topic')} (${abbreviatedList(topics)})`,
    groups.length === 0 ? '' : `${countWithNoun(groups.length, 'consumer group')} (${abbreviatedList(groups)})`,
  ].filter((text) => text !== '');
  const offsets = lackedBy(slave, master, 'offsets');
  const readers = [...new Set(offsets.map((name) => name.slice(name.lastIndexOf('@') + 1)))];
  const have = `${abbreviatedList(readers)} ${readers.length === 1 ? 'has' : 'have'}`;
  const tables = diagnosticAtServer(
    'tables',
    slave,
    `this slave is missing ${names.join(' and ')} that its master ${master.address} has`,
  );
  const progress = diagnosticAtServer(
    'offsets',
    slave,
    `this slave is missing the offsets that ${have} on its master ${master.address}`,
  );
  return [names.length === 0 ? [] : tables, readers.length === 0 ? [] : progress].flat();
}

function check({ running }: Deployment): Diagnostic[] {
  const groups = running === null ? [] : groupsOf(running);
  return groups.flatMap(({ replicas, master }) =>
    master === undefined ? [] : replicas.flatMap((broker) => (broker === master ? [] : checkSlave(broker, master))),
  );
}

const remedy =
  'Do not stop the master until the slave has them. Look for "SyncTopicConfig", "SyncConsumerOffset" and "SyncSubscriptionGroup" in the slave\'s log.';
const reason = 'A slave copies these tables at least once a minute.';

export const rule: Rule = {
  title: 'A slave has the topics, consumer groups and offsets of its master',
  cases: {
    tables: {
      severity: 'warning',
      harm: 'now',
      finds: 'a slave without topics or consumer groups that its master has had for a while',
      losesData: true,
      consequence:
        'If the slave becomes master, they are lost, and clients get "topic not exist" or "subscription group not exist".',
      remedy,
      reason,
      proof: { scenario: 'typed-topics-after-failover' },
    },
    offsets: {
      severity: 'warning',
      harm: 'now',
      finds: 'a slave without consumer offsets that its master has had for a while',
      consequence: 'If the slave becomes master, these groups consume old messages again or skip messages.',
      remedy,
      reason,
      proof: { scenario: 'offsets-survive-failover' },
    },
  },
  check,
};
