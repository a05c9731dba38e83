import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, type TestContext } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { startTestNamesrv } from '../../../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { type Cluster, startCluster } from '../../../api/index.ts';
import { cacheFolder } from '../../../lab/machine/folders.ts';
import { findings, untilFirstFindingIs, untilNoFindings } from './found.fixture.ts';

// The doctor warns about stores under /tmp, so the test uses the cache folder.
const folder = await cacheFolder('live-tests', String(process.pid));
process.env.TMPDIR = folder;
after(() => rmSync(folder, { recursive: true, force: true }));

const topology = path.join(folder, 'site.yaml');
writeFileSync(
  topology,
  `namesrvs: [{ release: new }, { release: new }]
controllers: [{}, {}, {}]
brokers: [{ group: broker-a, release: new, roles: elected, replicas: 2 }]
`,
);
/** Production values for the settings that the lab's profiles change, and the workaround that 5.3.3 needs. */
const broker = {
  allAckInSyncStateSet: true,
  timerEnableRetryUntilSuccess: true,
  deleteWhen: '04',
  diskMaxUsedSpaceRatio: 75,
};

/** The load test runs the doctor `looks` times while `sendersBeside` producers send continuously. */
const looks = 3;
const sendersBeside = 16;
/** The same response timeout as `doctor --live`, because servers under load respond slowly. */
const patientMs = 5_000;

interface Planted {
  readonly what: string;
  readonly plant: (cluster: Cluster) => Promise<void>;
  readonly first: RegExp;
  readonly mend?: (cluster: Cluster) => Promise<void>;
}

const mendAll = async (cluster: Cluster) => {
  await cluster.mend();
  await cluster.online();
};

const planted: readonly Planted[] = [
  {
    what: 'the master is frozen',
    plant: async (cluster) => void (await cluster.freeze('master')),
    first: /^D52\/(master|slave) .*does not respond/,
  },
  {
    what: 'a slave is killed',
    plant: async (cluster) => void (await cluster.kill(await slaveOf(cluster))),
    first: /^D52\/slave .*is not running/,
  },
  {
    what: 'a slave is frozen',
    plant: async (cluster) => void (await cluster.freeze(await slaveOf(cluster))),
    first: /^D52\/slave .*does not respond/,
  },
  {
    what: 'a controller is killed',
    plant: async (cluster) => void (await cluster.kill('controller-0')),
    first: /^D52\/controller .*is not running/,
  },
  {
    what: 'two of three controllers are killed',
    plant: async (cluster) => void (await Promise.all([cluster.kill('controller-0'), cluster.kill('controller-1')])),
    first: /^D53\/no-leader .*no leader among 3 controllers/,
  },
  {
    what: 'a NameServer is killed',
    plant: async (cluster) => void (await cluster.kill('namesrv-1')),
    first: /^D52\/namesrv .*is not running/,
  },
  {
    what: 'every broker is killed',
    plant: async (cluster) => void (await Promise.all(cluster.brokers.map(({ name }) => cluster.kill(name)))),
    first: /^(D55\/no-broker|D54\/no-master|D52\/master) /,
  },
  {
    what: 'the disk is fuller than a broker may fill it',
    plant: (cluster) => setRatio(cluster, '0'),
    first: /^D57\/tight .*diskMaxUsedSpaceRatio = 0/,
    mend: (cluster) => setRatio(cluster, '75'),
  },
  {
    what: 'a consumer group stands still',
    async plant(cluster) {
      // The topic is created after the failovers, which could lose it. A send would then create it with several queues.
      await cluster.createTopic('Orders', { queues: 1 });
      await cluster.send('Orders', 'first');
      for await (const _ of cluster.consume('Orders', { group: 'billing' })) break;
      for (let left = 1100; left > 0; left -= 100)
        await Promise.all(Array.from({ length: 100 }, (_, i) => cluster.send('Orders', `${left - i}`)));
    },
    first: /^D58\/unread .*billing has 1[01]\d\d unconsumed messages/,
    async mend(cluster) {
      for await (const _ of cluster.consume('Orders', { group: 'billing', idleMs: 2000 }));
    },
  },
];

async function slaveOf(cluster: Cluster): Promise<string> {
  const master = await cluster.master();
  return cluster.brokers.find(({ name }) => name !== master)!.name;
}

async function setRatio({ brokers: [first] }: Cluster, percent: string): Promise<void> {
  await using operator = createOperator({
    namesrvAddrs: [],
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
  });
  await operator.updateConfig('broker', first!.address, 'diskMaxUsedSpaceRatio', percent);
}

/**
 * Injects one fault after another into a cluster of `target`, and checks that each becomes the doctor's top finding.
 * @param usual findings that a healthy cluster of this target has
 */
export async function diagnosePlantedFaults(t: TestContext, target: string, usual?: RegExp): Promise<void> {
  await using cluster = await startCluster({ topology, target, links: false, config: { broker } });
  // No consumer group ever reads this topic, so its traffic causes no consumer lag.
  await cluster.createTopic('Busy');
  await untilNoFindings(cluster, usual);
  for (const { what, plant, first, mend = mendAll } of planted)
    await t.test(what, async () => {
      await plant(cluster);
      await untilFirstFindingIs(cluster, first, usual);
      await mend(cluster);
      await untilNoFindings(cluster, usual);
    });
  await t.test('a healthy cluster under load has no findings', async () => {
    // If the failovers lost the topic, the first send creates it again, and Apache's slaves copy it seconds later.
    await cluster.send('Busy', 'the first');
    await untilNoFindings(cluster, usual);
    const isOver = new AbortController();
    const senders = Array.from({ length: sendersBeside }, async () => {
      while (!isOver.signal.aborted) await cluster.send('Busy', 'one of many');
    });
    try {
      for (let look = 0; look < looks; look++) {
        const found = await findings(cluster, patientMs);
        assert.deepEqual(
          found.filter((text) => usual?.test(text) !== true),
          [],
        );
      }
    } finally {
      isOver.abort();
      await Promise.all(senders);
    }
  });
  // This test must follow the load test, because Apache's brokers report a timer message intermittently until it is
  // due.
  await t.test('the doctor reports pending delayed messages', async () => {
    await cluster.send('Orders', { body: 'later', properties: { TIMER_DELAY_SEC: '10' } });
    await untilFirstFindingIs(cluster, /^D58\/later /, usual);
    await untilNoFindings(cluster, usual);
  });
  await t.test("the doctor reports a NameServer that is missing from the brokers' namesrvAddr", async () => {
    await using other = await startTestNamesrv('new');
    const namesrvAddr = `${cluster.namesrvAddr};${other.address}`;
    await untilFirstFindingIs(
      { account: null, namesrvAddr },
      /^D55\/unlisted .*whose namesrvAddr does not include it/,
      usual,
    );
  });
}
