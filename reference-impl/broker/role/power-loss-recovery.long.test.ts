import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseAddress } from '../../base/address.ts';
import { freePort } from '../../base/free-port.fixture.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { until } from '../test-broker.fixture.ts';
import { Cluster } from '../../bin/cluster.fixture.ts';

test("recovery waits while a replica's address has another broker, or one that denies access", async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  await cluster.startBroker('one');
  const { port: listenPort } = parseAddress(await cluster.startBroker('two'));
  await cluster.inSync(2);
  await cluster.stopBroker('two');
  await cluster.inSync(1);
  await cluster.stopBroker('one');
  cluster.markPowerLoss('one');
  const first = await cluster.startBroker('one');
  const occupants: [Partial<BrokerConfig>, RegExp][] = [
    [{ brokerName: 'broker-b' }, /belongs to DefaultCluster\/broker-b,/],
    [{ brokerClusterName: 'Other', controllerAddr: `127.0.0.1:${await freePort()}` }, /belongs to Other\/broker-a,/],
    [{ controllerAddr: `127.0.0.1:${await freePort()}` }, /may not be replica 2/],
    [{ authenticationEnabled: true }, /innerClientAuthenticationCredentials/],
    [{}, /has the brokerId \d, not 2/],
  ];
  for (const [i, [settings, reason]] of occupants.entries()) {
    await cluster.startBroker(`other-${i}`, { ...settings, listenPort });
    await until(
      async () => cluster.warnings.some((line) => reason.test(line)),
      () => `no ${reason} in ${cluster.warnings.at(-1)}`,
    );
    assert.equal((await cluster.group()).masterBrokerId, undefined);
    await cluster.stopBroker(`other-${i}`);
  }
  // The last two have registered as replicas, so recovery asks them too.
  for (const name of ['other-3', 'other-4', 'two']) await cluster.startBroker(name);
  await until(
    async () => (await cluster.route())[0] === first,
    () => `${cluster.warnings.at(-1)}`,
  );
});
