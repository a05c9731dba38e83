import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inferHostsFromFolders } from './folder-hosts.ts';

/** The folders with files, and their hosts. A question mark stands for an assumption. */
const layouts = {
  'alpha beta': 'alpha beta',
  'mq-0/conf': 'mq-0',
  'mq-0/conf mq-0/bin': 'mq-0 mq-0',
  'mq-0/conf mq-1': 'mq-0 mq-1',
  'a/opt/rocketmq-4.9.7/conf/2m-2s-sync b/etc/rocketmq': 'a b',
  'a/home/user1/conf b/home/user2/conf': 'a? b?',
  'mq-0/settings mq-1/settings': 'mq-0? mq-1?',
  'mq-0/broker-a/conf mq-0/namesrv mq-1/broker-b': 'mq-0? mq-0? mq-1?',
  'east/alpha east/broker-1 west/rocketmq-3/conf': 'alpha broker-1 rocketmq-3',
  'brokers/mq-1 namesrvs/mq-1 conf/mq-2': 'mq-1 mq-1 mq-2',
  'rocketmq-10.4.0.20 rocketmq-10.4.0.21/conf': 'rocketmq-10.4.0.20 rocketmq-10.4.0.21',
  'a/apache-rocketmq-4.9.7/conf b/rocketmq-all-5.3.3-bin-release/conf': 'a b',
  'mq-0/2026-12-01 mq-1/2026-12-01': 'mq-0? mq-1?',
  'mq-0/rmq4/conf mq-1/rmq4/conf': 'mq-0? mq-1?',
  'alpha/rmq4/conf beta/rmq4/conf': 'rmq4? rmq4?',
  'group1/mq-1 group1/mq-2 group2/mq-1 group2/mq-2': 'mq-1 mq-2 mq-1 mq-2',
  'mq-0/Master mq-1/Slave': 'mq-0? mq-1?',
  'alpha/mq5 beta/mq5': 'mq5? mq5?',
  'east/node1 east/node2 west/node1 west/node2': 'node1? node2? node1? node2?',
};

for (const [folders, expected] of Object.entries(layouts))
  test(`the hosts of ${folders} are ${expected}`, () => {
    const files = folders.split(' ').map((folder) => `/home/me/collected/${folder}/x.conf`);
    for (const given of [['/home/me/collected'], files]) {
      const hosts = [...inferHostsFromFolders(files, given).values()];
      assert.equal(
        hosts.map(({ host, hostFolder }) => `${host}${hostFolder === 'assumed' ? '?' : ''}`).join(' '),
        expected,
      );
    }
  });
