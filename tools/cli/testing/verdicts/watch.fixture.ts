import { setTimeout as delay } from 'node:timers/promises';
import { startCluster } from '../../../api/index.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Outputs } from './case.fixture.ts';
import { casesOf, startIn } from './outputs.fixture.ts';

type Cluster = Awaited<ReturnType<typeof startCluster>>;
type Drill = (cluster: Cluster, sees: (text: string) => Promise<unknown>) => Promise<void>;

/** Runs `watch --probe` during a drill, on a pair whose master does not wait for its slave. */
async function probeDuring(folder: string, drill: Drill): Promise<Outputs> {
  const broker = { allAckInSyncStateSet: false, haMaxTimeSlaveNotCatchup: 600_000, haHousekeepingInterval: 600_000 };
  await using cluster = await startCluster({ links: false, config: { broker } });
  await cluster.createTopic('Orders', { queues: 1 });
  const run = startIn(folder, ['watch', cluster.namesrvAddr, '--probe', 'Orders', '--json']);
  let seen = '';
  run.stdout.on('data', (text) => (seen += String(text)));
  const sees = (text: string) =>
    until(
      `it prints ${text}`,
      () => seen,
      (all) => all.includes(text),
      { deadlineMs: 60_000 },
    );
  try {
    // The second message shows that the probe has seen the acknowledgement of the first.
    let count = 0;
    for await (const _ of cluster.consume('Orders', { group: 'first' })) if (++count === 2) break;
    await drill(cluster, sees);
  } finally {
    run.kill('SIGINT');
    await run.exited;
  }
  const { exitCode, stdout, stderr } = await run;
  return { exitCode, terminal: stderr, json: JSON.parse(stdout.split('\n').at(-1)!) as Outputs['json'] };
}

const killBrokers: Drill = async (cluster, sees) => {
  for (const { name } of cluster.brokers) await cluster.kill(name);
  await sees('sending has stopped');
};

const loseUnreplicated: Drill = async (cluster, sees) => {
  const master = await cluster.master();
  const slave = cluster.brokers.find(({ name }) => name !== master)!.name;
  await cluster.freeze(slave);
  // These sends cannot be observed, because they are not readable without the slave's confirmation.
  await delay(5000);
  await cluster.kill(master);
  await cluster.kill(slave);
  await sees('sending has stopped');
  await cluster.start(slave);
  await sees('sending works again');
};

export const watchCases = casesOf('watch', [
  {
    when: 'every message of the probe is read back',
    outcome: 'passed',
    says: /^Result: Watched for [^:]*: [\w ]+\.$/m,
    isSlow: true,
    run: (folder) => probeDuring(folder, () => Promise.resolve()),
  },
  {
    when: 'a failover loses messages of the probe',
    outcome: 'failed',
    says: /^Result: .*acknowledged messages? w\w+ lost\./m,
    isSlow: true,
    run: (folder) => probeDuring(folder, loseUnreplicated),
  },
  {
    when: 'the messages of the probe cannot be read back',
    outcome: 'undecided',
    says: /^Result: .*The check is incomplete\.[^]*none could be checked/m,
    isSlow: true,
    run: (folder) => probeDuring(folder, killBrokers),
  },
]);
