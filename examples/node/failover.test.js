// Before the first run, with the checkout beside this folder:
//   npm --prefix ../rocketmq-switchlab ci
//   npm install --save-dev ../rocketmq-switchlab
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCluster } from 'rocketmq-switchlab';

test('every order survives the loss of the master', async (t) => {
  const cluster = await startCluster({ config: { broker: { allAckInSyncStateSet: true } } });
  t.after(() => cluster.stop());
  const order = async (i) => assert.equal((await cluster.send('Orders', `order ${i}`)).sendStatus, 'SEND_OK');

  for (let i = 0; i < 10; i++) await order(i);
  await cluster.kill('master');
  for (let i = 10; i < 20; i++) await order(i);

  const received = new Set();
  for await (const { text } of cluster.consume('Orders', { group: 'billing' })) {
    received.add(text);
    if (received.size === 20) break;
  }
  assert.ok(received.has('order 0') && received.has('order 19'));
});
