import assert from 'node:assert/strict';
import { startCluster, type StartClusterOptions } from '../../api/index.ts';
import { installProxy } from '../../lab/cluster/apache-proxy.ts';
import { bytemanJar } from '../../lab/host/real/install-failpoints.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import {
  isInOwnNetwork,
  listeningHosts,
  outsideHost,
  testInOwnNetwork,
} from '../../lab/machine/own-network.fixture.ts';
import { apacheTarget } from '../../lab/targets/apache.ts';
import { prepareTargets } from '../../lab/cluster/prepare-targets.ts';
import { clusterUser } from './listening.fixture.ts';

const skip = await skipWithout('java', 'mvn');
// Nothing can be downloaded inside a namespace.
if (!skip && !isInOwnNetwork) {
  await prepareTargets(['4.9.7', '5.5.1'].map(apacheTarget));
  await Promise.all([installProxy(), bytemanJar()]);
}

const epoll = { useEpollNativeSelector: true };
const clusters: Readonly<Record<string, StartClusterOptions>> = {
  '4.9.7 with DLedger': { target: '4.9.7,5.5.1', topology: ['nameservers/old', 'brokers/old-dledger'] },
  '4.9.7 with epoll': {
    target: '4.9.7,5.5.1',
    topology: ['nameservers/old', 'brokers/old'],
    config: { namesrv: epoll, broker: epoll },
  },
  '5.5.1 with jRaft and failpoints': {
    target: '5.5.1',
    topology: ['nameservers/three-jraft-controllers', 'brokers/controller-mode'],
    failpoints: true,
  },
};

for (const [name, options] of Object.entries(clusters))
  testInOwnNetwork(`${name} listens only on loopback`, { skip }, async () => {
    await using cluster = await startCluster(options);
    assert.deepEqual(await listeningHosts(), ['127.0.0.1']);
    assert.equal((await cluster.send('Orders', 'one')).sendStatus, 'SEND_OK');
  });

for (const host of ['127.0.0.1', outsideHost])
  testInOwnNetwork(`5.5.1 and the Proxy listen only on ${host}`, { skip }, async (t) => {
    const { cluster } = await clusterUser(t);
    const listen = host === outsideHost ? ['--listen', host] : [];
    const { exitCode, stderr } = await cluster('up', '--target', '5.5.1', '--proxy', ...listen);
    assert.equal(exitCode, 0, stderr);
    assert.deepEqual(await listeningHosts(), [host]);
  });
