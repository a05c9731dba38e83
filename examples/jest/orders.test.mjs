// orders.test.mjs, run it with: NODE_OPTIONS=--experimental-vm-modules npx jest
import { startCluster } from 'rocketmq-switchlab';

let cluster;
beforeAll(async () => (cluster = await startCluster({ config: { broker: { allAckInSyncStateSet: true } } })), 60_000);
afterAll(() => cluster?.stop(), 60_000);

test('orders survive the loss of the master', async () => {
  const order = (id) => cluster.send('Orders', `order ${id}`);
  await cluster.survives(() => cluster.kill('master'), { topic: 'Orders', withinMs: 15_000 }, order);
}, 60_000);
