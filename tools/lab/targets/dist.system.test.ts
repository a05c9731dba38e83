import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import type { Cluster } from '../cluster/cluster.ts';
import { assertTargetAbility } from '../cluster/plan-servers.ts';
import { prepareTargets } from '../cluster/prepare-targets.ts';
import { type DisposableFolder, temporaryFolder } from '../machine/folders.ts';
import { SetupError, Unsupported } from '../../base/errors.ts';
import { parseTargets } from './targets.ts';
import { distTarget } from './dist.ts';
import { until } from '../../base/waiting/until.ts';
import {
  type FakeDistribution,
  everyRole,
  findJavaScript,
  javaRunserverScript,
  namesrvLogOf,
  singleNamesrvTopology,
  nodeRunserverScript,
  startDistribution,
  writeDistribution,
} from './dist.fixture.ts';

let folder: DisposableFolder;
before(async () => {
  folder = await temporaryFolder();
});
after(async () => {
  await folder[Symbol.asyncDispose]();
});

const distribution = (contents: FakeDistribution) => writeDistribution(folder.path, contents);
const servingPid = (cluster: Cluster) => Number(/^pid (\d+)$/m.exec(namesrvLogOf(cluster))![1]);
const runs = (pid: number) =>
  existsSync(`/proc/${pid}`) && !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'latin1'));

test("a distribution's version comes from its jars, and its roles from its scripts", () => {
  const whole = distTarget(distribution({ version: '5.3.3', roles: everyRole, runserver: javaRunserverScript }));
  assert.deepEqual([whole.release, whole.rocketmq, whole.dialling], ['new', '5.3.3', 'hosts']);
  assert.ok(whole.support.abilities.has('controller'));
  const old = distTarget(
    distribution({ version: '4.9.7-ours', roles: ['namesrv', 'broker'], runserver: javaRunserverScript }),
  );
  assert.deepEqual([old.release, old.rocketmq], ['old', '4.9.7']);
  assert.match(old.version, /^RocketMQ 4\.9\.7-ours in /);
  assert.equal(old.support.abilities.has('controller'), false);
  const home = distribution({ version: '5.3.3', roles: everyRole, runserver: javaRunserverScript });
  assert.equal(parseTargets(home).of('broker', 'new').name, `dist:${home}`);
});

test('a folder that is not a distribution is rejected, and the error names the missing files', () => {
  assert.throws(() => distTarget(path.join(folder.path, 'nowhere')), /no bin\/mqbroker or no lib/);
  const unversioned = distribution({ version: '', roles: everyRole, runserver: javaRunserverScript });
  assert.throws(() => distTarget(unversioned), /no rocketmq-broker-<version>\.jar/);
  assert.throws(() => parseTargets('dist:'), SetupError);
});

test("stop, pause and kill signals reach the server behind a distribution's two wrapper scripts", async () => {
  const home = distribution({ version: '5.3.3', roles: everyRole, runserver: nodeRunserverScript });
  await using cluster = await startDistribution(home);
  const namesrv = cluster.process('namesrv-0');
  assert.match(namesrvLogOf(cluster), /options .*-Xmx256m .*-Duser\.home=/);
  const first = servingPid(cluster);
  assert.notEqual(first, namesrv.pid);
  namesrv.pause();
  const look = () => readFileSync(`/proc/${first}/stat`, 'latin1');
  await until('it stands still', look, (stat) => /\) T /.test(stat), { deadlineMs: 5_000 });
  namesrv.resume();
  await namesrv.stop(10_000);
  assert.equal(runs(first), false);
  assert.match(namesrvLogOf(cluster), /closed cleanly/);
  await namesrv.start();
  await namesrv.waitReady(20_000);
  const pids = [...namesrvLogOf(cluster).matchAll(/^pid (\d+)$/gm)].map(([, pid]) => Number(pid));
  await namesrv.kill();
  assert.equal(runs(pids.at(-1)!), false);
});

test('a role without a script is unsupported', async () => {
  const home = distribution({ version: '5.3.3', roles: ['namesrv', 'broker'], runserver: nodeRunserverScript });
  const withController = { ...singleNamesrvTopology, controllers: [{ guest: false, config: {} }] };
  await assert.rejects(startDistribution(home, withController), Unsupported);
});

for (const [kind, programs] of [
  ['JDK', ['java', 'javac']],
  ['JRE', ['java']],
] as const)
  test(`scripts that look for javac on the PATH get the Java of JAVA_HOME, which is a ${kind}`, async (context) => {
    const bin = path.join(folder.path, kind, 'bin');
    mkdirSync(bin, { recursive: true });
    for (const program of programs)
      writeFileSync(path.join(bin, program), `#!/bin/sh\necho 'chosen ${kind}, version "21.0.1"' >&2\n`, {
        mode: 0o755,
      });
    const { JAVA_HOME = '' } = process.env;
    context.after(() => void (process.env.JAVA_HOME = JAVA_HOME));
    process.env.JAVA_HOME = path.dirname(bin);
    const runserver = `${findJavaScript}"$JAVA" -version\n${nodeRunserverScript}`;
    const home = distribution({ version: '5.3.3', roles: everyRole, runserver });
    await using cluster = await startDistribution(home, singleNamesrvTopology, true);
    assert.match(namesrvLogOf(cluster), new RegExp(`chosen ${kind}`));
  });

test("a distribution's other release is Apache's, and is not tested if it cannot be installed", async (t) => {
  const home = distribution({ version: '5.5.1', roles: everyRole, runserver: nodeRunserverScript });
  const { old } = parseTargets(home);
  assert.equal(old.name, 'apache:4.9.7');
  t.mock.property(process, 'env', { ...process.env, XDG_CACHE_HOME: folder.path, SWITCHLAB_OFFLINE: '1' });
  await prepareTargets([old]);
  assert.throws(() => assertTargetAbility(old, 'broker'), Unsupported);
});
