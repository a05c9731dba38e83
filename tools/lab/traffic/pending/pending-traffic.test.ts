import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { onlyInFullRun } from '../../../../reference-impl/base/full-run.fixture.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { startTestNamesrv } from '../../../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { until } from '../../../base/waiting/until.ts';
import { startBackgroundPop } from './pop.ts';
import { startBackgroundRetries } from './retries.ts';
import { startBackgroundTimers } from './timers.ts';
import { startBackgroundTransactions } from './transactions.ts';
import { deliveryWithBornTime } from '../deliveries.ts';
import { drainBrokerAs } from '../drain.ts';
import { judgeMessages } from '../../judge/messages/messages.ts';
import type { PendingTraffic } from './pending-traffic.ts';

const deadline = { deadlineMs: 20_000 };

// The features in features/pending run the same traffic with broker faults.
test(
  'transactions, timer messages, POP and retries run concurrently and complete without violations',
  onlyInFullRun,
  async () => {
    await using folder = await temporaryFolder();
    await using namesrv = await startTestNamesrv('new');
    const checks = { transactionCheckInterval: 200, transactionTimeOut: 200 };
    const overrides = { namesrvAddr: namesrv.address, recallMessageEnable: true, ...checks };
    await using broker = await startTestBroker('new', overrides);
    const client = {
      namesrvAddrs: [namesrv.address],
      release: 'new' as const,
      log: silentLog,
      addressBook: directAddressBook,
    };
    await using operator = createOperator(client);
    const optionsOf = async (topic: string) => {
      await operator.createTopic(broker.address, { topicName: topic, readQueueNums: 2, writeQueueNums: 2, perm: 6 });
      return { client, topic, run: topic, seed: 3, perSecond: 50, file: path.join(folder.path, `${topic}.jsonl`) };
    };
    const read = (topic: string) =>
      drainBrokerAs(deliveryWithBornTime, operator, {
        topic,
        brokerName: 'broker-a',
        address: broker.address,
        consumer: 'verdict',
      });
    await using transactions = startBackgroundTransactions(await optionsOf('Transactions'));
    await using timers = startBackgroundTimers(await optionsOf('Timers'));
    await using pop = startBackgroundPop(await optionsOf('Pop'));
    await using retries = startBackgroundRetries(await optionsOf('Retries'));

    const seen = () => {
      const followUps = [transactions, timers, pop, retries].flatMap(({ rows }) => rows.followUps);
      return [...new Set(followUps.map(({ what }) => what))].sort();
    };
    const kinds = ['acknowledged', 'asked', 'consumed', 'ended', 'failed', 'given', 'hidden', 'recalled'];
    await until('every kind of follow-up is seen', seen, (now) => now.join() === kinds.join(), deadline);
    await Promise.all([transactions, timers, pop, retries].map((traffic) => traffic.stopSending()));

    const all = Object.entries({ Transactions: transactions, Timers: timers, Pop: pop, Retries: retries });
    const judged = async (topic: string, { rows }: PendingTraffic) =>
      judgeMessages({ ...rows, stored: await read(topic), readMs: Date.now(), wait: 'full' });
    const waiting = () =>
      Promise.all(all.map(async ([topic, traffic]) => (await judged(topic, traffic)).awaited!.length));
    const none = (counts: readonly number[]) => counts.every((count) => count === 0);
    await until('nothing waits any more', waiting, none, { ...deadline, pollMs: 200 });
    for (const [topic, traffic] of all) assert.deepEqual((await judged(topic, traffic)).violations, [], topic);
  },
);
