import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { createOperator } from '../../../reference-impl/client/operator.ts';
import { startCluster } from '../../api/index.ts';
import { until } from '../../base/waiting/until.ts';
import { ReadOnlyClient } from '../../model/cluster/read-only-client.ts';
import type { WatchEvent } from './events.ts';
import { watch } from './watch.ts';

const deadlineMs = 60_000;

/**
 * Causes a loss of acknowledged messages on a real cluster while `watch --probe` runs: the master acknowledges while
 * its slave is paused, and then both are killed. An independent consumer counts the remaining messages.
 */
export async function assertDrillFindsLoss(target: string): Promise<void> {
  const broker = { allAckInSyncStateSet: false, haMaxTimeSlaveNotCatchup: 600_000, haHousekeepingInterval: 600_000 };
  await using cluster = await startCluster({ target, links: false, config: { broker } });
  await cluster.createTopic('Orders', { queues: 1 });
  const master = await cluster.master();
  const { name: slave, address } = cluster.brokers.find(({ name }) => name !== master)!;
  await using operator = createOperator({
    namesrvAddrs: [],
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
  });
  await until(
    'the slave has the topic',
    () => operator.topicConfigs(address),
    (all) => 'Orders' in all,
    { deadlineMs },
  );
  const access = { account: null, tls: null };
  await using client = new ReadOnlyClient(access);
  const events = [] as WatchEvent[];
  const end = new AbortController();
  const watching = watch({
    client,
    access,
    namesrvAddrs: cluster.namesrvAddr.split(';'),
    probeTopic: 'Orders',
    say: () => undefined,
    viewOf: () => ({ show: (_, more) => void events.push(...more), end: () => undefined }),
    signal: end.signal,
  });
  const latest = () => events.findLast(({ facts }) => facts.what === 'sending')?.facts.works;
  const sendingWorks = (works: boolean) =>
    until(`sending ${works ? 'works again' : 'has stopped'}`, latest, (seen) => seen === works, { deadlineMs });
  try {
    for await (const _ of cluster.consume('Orders', { group: 'first' })) break;
    await cluster.freeze(slave);
    // Sleep instead of polling: these sends are not readable without the slave's confirmation, so they cannot be
    // observed.
    await delay(5000);
    await cluster.kill(master);
    await cluster.kill(slave);
    // Wait until the probe has noticed the outage, which could otherwise fall between two sends.
    await sendingWorks(false);
    await cluster.start(slave);
    await sendingWorks(true);
  } finally {
    end.abort();
  }
  const { verdict, probed, summary } = await watching;
  const { acknowledged, lost, duplicated, unchecked } = probed!.groups[0]!;
  const stored = [];
  for await (const message of cluster.consume('Orders', { group: 'second', idleMs: 3000 })) stored.push(message);
  const shown = summary.join('\n');
  assert.ok(lost.length > 0, shown);
  assert.equal(verdict.outcome, 'failed');
  assert.deepEqual([duplicated, unchecked.size], [0, 0], shown);
  // A send that was in flight at the end is stored, but not counted as acknowledged.
  assert.ok([0, 1].includes(stored.length - (acknowledged - lost.length)), `${stored.length} stored\n${shown}`);
  assert.ok(
    probed!.outages.some(({ what, isOpen }) => what === 'sending' && !isOpen),
    shown,
  );
}
