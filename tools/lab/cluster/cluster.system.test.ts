import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { Cluster } from './cluster.ts';
import { type DisposableFolder, temporaryFolder } from '../machine/folders.ts';
import { prepareTargets } from './prepare-targets.ts';
import { readProfile } from '../settings/profile.ts';
import { parseOneTarget, parseTargets } from '../targets/targets.ts';
import type { Topology } from '../settings/topology.ts';
import { type LinkServer, startLinkServer } from '../network/link-server.ts';
import { realHost } from '../host/real/real-host.ts';

let folder: DisposableFolder;
let toxiproxy: LinkServer;
before(async () => {
  folder = await temporaryFolder();
  toxiproxy = await startLinkServer({ runFolder: folder.path });
});
after(async () => {
  await toxiproxy[Symbol.asyncDispose]();
  await folder[Symbol.asyncDispose]();
});

async function start(target: string, topology: Topology) {
  const targets = parseTargets(target);
  await prepareTargets(targets.all);
  const evidenceFolder = path.join(folder.path, target.replace(':', '-'));
  const options = { targets, profile: readProfile(targets.defaultProfile), seed: 1, evidenceFolder };
  return { evidenceFolder, cluster: await Cluster.start(topology, { ...options, host: realHost(toxiproxy.url) }) };
}

const lonelyNamesrv = (release: 'old' | 'new'): Topology => ({
  namesrvs: [{ release, controller: false, guest: false, config: {} }],
  controllers: [],
  brokers: [],
});

for (const release of ['new', 'old'] as const) {
  test(`a NameServer of the ${release} release starts, writes its evidence files, and stops on disposal`, async () => {
    const { cluster, evidenceFolder: evidence } = await start(`reference:${release}`, lonelyNamesrv(release));
    const { pid } = cluster.process('namesrv-0');
    {
      await using running = cluster;
      running.assertNoUnexpectedExit();
      assert.equal((await running.operator.clusterInfo()).brokerAddrTable.size, 0);
    }
    assert.equal(existsSync(`/proc/${pid}`), false);
    assert.match(readFileSync(path.join(evidence, 'namesrv-0.conf'), 'utf8'), /^listenPort=\d+$/m);
    for (const file of ['namesrv-0.log', 'cluster.json', 'timeline.ndjson'])
      assert.ok(existsSync(path.join(evidence, file)));
  });
}

test('beginsOn sets the initial target of new-release servers, and does not affect old-release ones', async () => {
  const beginsOn = parseOneTarget('reference:new');
  const namesrvs = [...lonelyNamesrv('new').namesrvs, ...lonelyNamesrv('old').namesrvs];
  await using cluster = await Cluster.prepare(
    { namesrvs, controllers: [], brokers: [] },
    {
      targets: parseTargets('reference'),
      profile: readProfile('compressed'),
      seed: 1,
      evidenceFolder: path.join(folder.path, 'begins-on'),
      beginsOn,
    },
  );
  assert.equal(cluster.prepared('namesrv-0').target, beginsOn);
  assert.equal(cluster.prepared('namesrv-1').target, cluster.server('namesrv-1').target);
});

test('the other replicas start only when the first one is master', async () => {
  const { cluster } = await start('reference', {
    ...lonelyNamesrv('new'),
    controllers: [0, 1, 2].map(() => ({ guest: false, config: {} })),
    brokers: [{ group: 'broker-a', release: 'new', roles: 'elected', replicas: 2, guests: [], config: {} }],
  });
  await using running = cluster;
  const { history } = running.observer;
  const second = history.findIndex((event) => event.kind === 'process' && event.process === 'broker-a-1');
  assert.equal(history.slice(0, second).findLast((event) => event.kind === 'record')?.master, 'broker-a-0');
});
