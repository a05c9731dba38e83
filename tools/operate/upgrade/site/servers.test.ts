import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { leftOutNotes, generalRunbookNotes } from '../rehearsal/notes/notes.ts';
import { readAsOneCluster } from './one-cluster.ts';
import { serversOf } from './servers.ts';
import { serversIn } from '../testing/planned.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';

test('a broker without namesrvAddr requires the NameServers to be given with --namesrv', async () => {
  await using folder = await temporaryFolder();
  writeFileSync(path.join(folder.path, 'broker-a.conf'), 'brokerName = broker-a\n');
  const named = (...namesrvAddrs: string[]) => sampleServers(['broker-a.conf'], { base: folder.path, namesrvAddrs });
  assert.throws(named, /^SetupError: broker-a\.conf sets no namesrvAddr: specify .* --namesrv mq-1:9876/);
  const [first, second] = named('mq-1:9876', 'mq-2:9876');
  assert.deepEqual([first!.address, second!.address], ['mq-1:9876', 'mq-2:9876']);
});

test('a listed NameServer without a file runs with default settings, and a note says so', async () => {
  await using folder = await temporaryFolder();
  const list = 'namesrvAddr = mq-1:9876;mq-2:9876\n';
  writeFileSync(path.join(folder.path, 'broker-a.conf'), `brokerName = broker-a\n${list}`);
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'bindAddress = mq-2\n');
  const servers = sampleServers(['broker-a.conf', 'namesrv.conf'], { base: folder.path });
  const namesrvs = servers.filter(({ role }) => role === 'namesrv');
  assert.deepEqual(
    namesrvs.map(({ address, hasFile }) => [address, hasFile]),
    [
      ['mq-2:9876', true],
      ['mq-1:9876', false],
    ],
  );
  const [note] = generalRunbookNotes(readPlan('fixed-roles'), { servers });
  assert.match(note!, /^No file was given for the NameServer mq-1:9876: it runs with default settings here/);
  assert.throws(
    () => sampleServers(['broker-a.conf', 'namesrv.conf'], { base: folder.path, namesrvAddrs: ['mq-3:9876'] }),
    /^SetupError: broker-a\.conf:2 namesrvAddr differs from the --namesrv option/,
  );
});

test('a NameServer without a port is reported with its line', async () => {
  await using folder = await temporaryFolder();
  writeFileSync(path.join(folder.path, 'broker-a.conf'), 'brokerName = broker-a\nnamesrvAddr = mq-1\n');
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort = 9876\n');
  assert.throws(
    () => sampleServers(['broker-a.conf', 'namesrv.conf'], { base: folder.path }),
    /^SetupError: broker-a\.conf:2 namesrvAddr has "mq-1", which is not a valid address\. Use host:port\.$/,
  );
});

test('a start script yields one server for each program that it starts', async () => {
  await using folder = await temporaryFolder();
  const calls = ['mqnamesrv', 'mqbroker -n mq-1:9876 -c /opt/b.conf', 'mqbroker -n mq-1:9876'];
  writeFileSync(path.join(folder.path, 'start.sh'), calls.map((call) => `nohup sh bin/${call} &`).join('\n'));
  writeFileSync(path.join(folder.path, 'b.conf'), 'brokerName = b\nbrokerIP1 = mq-2\n');
  const servers = sampleServers(['start.sh'], { base: folder.path });
  assert.deepEqual(
    servers.map(({ role, file }) => [role, file.facts.start?.line]),
    [
      ['namesrv', 1],
      ['broker', 2],
      ['broker', 3],
    ],
  );
});

test('two servers at the same address are rejected, with their files named', async () => {
  await using folder = await temporaryFolder();
  for (const i of [0, 1])
    writeFileSync(
      path.join(folder.path, `broker-${i}.conf`),
      `brokerName = a\nbrokerId = ${i}\nbrokerIP1 = 10.0.0.1\nnamesrvAddr = ns:9876\n`,
    );
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort = 9876\n');
  assert.throws(
    () => sampleServers(['broker-0.conf', 'broker-1.conf', 'namesrv.conf'], { base: folder.path }),
    /^SetupError: broker-0\.conf and broker-1\.conf are both at 10\.0\.0\.1:10911: correct/,
  );
});

test('files from two clusters are rejected, and a proxy is left out of the rehearsal', () => {
  const cases = path.join(projectRoot, 'tools/operate/doctor/testing/cases');
  const read = (folder: string) => {
    return readDeployment({ base: cases, paths: [folder] });
  };
  const two = read('28-two-environments');
  assert.throws(
    () => readAsOneCluster(two, () => serversOf(two.deployment)),
    /^SetupError: These files belong to 2 clusters\. .*\n +28-two-environments\/prod\/\n +28-two-environments\/test\/$/,
  );
  const proxied = read('26-proxy-cluster');
  assert.ok(serversOf(proxied.deployment).every(({ file }) => file.role !== 'proxy'));
  assert.match(leftOutNotes(proxied)[0]!, /^Proxies are not included in a rehearsal: .*rmq-proxy\.json\. /);
});

test('brokers that share one process are rejected, because the steps start each broker separately', async () => {
  const broker = 'brokerName=a\nbrokerIP1=10.0.0.2\nnamesrvAddr=10.0.0.1:9876\n';
  const container = 'namesrvAddr=10.0.0.1:9876\nbrokerConfigPaths=a.conf\n';
  await assert.rejects(
    serversIn({ 'a.conf': broker, 'all.conf': container }),
    /all\.conf runs its brokers in one process/,
  );
  assert.equal((await serversIn({ 'a.conf': broker })).length, 2);
});
