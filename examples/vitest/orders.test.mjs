// orders.test.mjs, run it with: npx vitest run
import { test } from 'vitest';
import { startCluster } from 'rocketmq-switchlab';

test('orders survive the loss of the master', { timeout: 60_000 }, async ({ onTestFinished }) => {
  const cluster = await startCluster({ config: { broker: { allAckInSyncStateSet: true } } });
  onTestFinished(() => cluster.stop());
  const order = (id) => cluster.send('Orders', `order ${id}`);
  await cluster.survives(() => cluster.kill('master'), { topic: 'Orders', withinMs: 15_000 }, order);
});
