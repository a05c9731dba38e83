// Tests the source patches in `matrix/fixes/series` on one distribution, which `patch.sh` patches as it does for a
// user.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { bytemanScript } from '../../lab/host/real/byteman-script.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';
import { bytemanJar } from '../../lab/host/real/install-failpoints.ts';
import { assertRulesMatch } from '../../lab/faults/rule-files.ts';
import { type DisposableFolder, temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { installApache } from '../../lab/targets/apache-installation.ts';
import { everyRole, javaRunserverScript, writeDistribution } from '../../lab/targets/dist.fixture.ts';
import { distTarget } from '../../lab/targets/dist.ts';
import { bytemanFixFile, selectFixes } from '../../lab/targets/fixes.ts';
import { seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import { runInChild } from '../conformance/child-run.ts';

const skip = await skipWithout('java', 'javac', 'mvn');
const patch = (...args: string[]) => execa('sh', [path.join(projectRoot, 'matrix/fixes/patch.sh'), ...args]);

void describe('a patched distribution of 5.5.1', { skip }, () => {
  let folder: DisposableFolder;
  let stock: string;
  const at = (...names: string[]) => path.join(folder.path, ...names);

  before(async () => {
    folder = await temporaryFolder();
    stock = writeDistribution(folder.path, { version: '', roles: everyRole, runserver: javaRunserverScript });
    const { lib } = await installApache('5.5.1', 'new');
    for (const jar of readdirSync(lib)) symlinkSync(path.join(lib, jar), path.join(stock, 'lib', jar));
    writeFileSync(path.join(stock, 'NOTICE'), 'notice');
    await patch('--distribution', stock, at('patched'));
  });
  after(() => folder[Symbol.asyncDispose]());

  test('lists its patches, keeps the other files, and leaves the original unchanged', () => {
    assert.deepEqual(
      distTarget(at('patched')).patches,
      [...new Set(sourcePatches().flatMap(({ fixes }) => fixes))].sort(),
    );
    assert.equal(readFileSync(at('patched/NOTICE'), 'utf8'), 'notice');
    assert.equal(distTarget(at('patched')).series, seriesDigest());
    assert.deepEqual(distTarget(stock).patches, []);
  });

  test('is not written over a folder, into the original, or from other jars', async () => {
    await assert.rejects(patch('--distribution', stock, at('patched')), /exists already/);
    await assert.rejects(patch('--distribution', stock, path.join(stock, 'copy')), /is inside/);
    await assert.rejects(patch('--distribution', at('patched'), at('copy')), /is patched already/);
    cpSync(at('patched/lib/rocketmq-common-5.5.1.jar'), at('fork/lib/rocketmq-store-5.5.1.jar'));
    await assert.rejects(patch('--distribution', at('fork'), at('copy')), /has other classes/);
  });

  test('has a series that git am applies to the sources, with a test in each patch', async () => {
    for (const module of ['store', 'broker', 'controller', 'common', 'remoting']) {
      const cwd = at('checkout', module, 'src/main/java');
      mkdirSync(cwd, { recursive: true });
      const artifact = `-Dartifact=org.apache.rocketmq:rocketmq-${module}:5.5.1:jar:sources`;
      await execa('mvn', ['-B', '-q', 'dependency:copy', artifact, '-DoutputDirectory=.'], { cwd: folder.path });
      await execa('jar', ['xf', at(`rocketmq-${module}-5.5.1-sources.jar`)], { cwd });
    }
    const git = (...args: string[]) =>
      execa('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...args], { cwd: at('checkout') });
    await git('init');
    await git('add', '.');
    await git('commit', '-m', 'release');
    await git('am', '--whitespace=error', at('patched/PATCHES.mbox'));
    assert.equal(Number((await git('rev-list', '--count', 'HEAD')).stdout), 1 + sourcePatches().length);
    const added = await git('log', '--format=%x00', '--name-only', '--diff-filter=A', `-${sourcePatches().length}`);
    for (const files of added.stdout.split('\0').slice(1)) assert.match(files, /src\/test\/java\/.*Test\.java$/m);
  });

  test('has every failpoint, and matches the rules of the other fixes', async () => {
    writeFileSync(at('failpoints.btm'), bytemanScript('5.5.1', folder.path, failpoints));
    const files = [at('failpoints.btm'), ...selectFixes(true, [distTarget(at('patched'))]).map(bytemanFixFile)];
    await assertRulesMatch(files, { agent: await bytemanJar(), jars: at('patched/lib'), title: 'the patched jars' });
  });

  test('truncates, recovers and changes its role correctly in each storage mode', async () => {
    const opens = ['java.nio', 'sun.nio.ch', 'jdk.internal.ref'].map(
      (name) => `--add-opens=java.base/${name}=ALL-UNNAMED`,
    );
    const probe = path.join(import.meta.dirname, 'StoreProbe.java');
    const { stdout } = await execa('java', [...opens, '-cp', at('patched/lib/*'), probe, at('stores')]);
    assert.deepEqual(stdout.match(/(?<=^RESULT ).*/gm), [
      'default proposals awaited=[1, 2, 3] later=[1, 2]',
      ...['default', 'writeWithoutMmap', 'transientStorePool', 'rocksDB'].flatMap((mode) => [
        `${mode} truncation files=1 entries=3 emptied=0 returnedBytes=0 refilled=true`,
        `${mode} recovery entries=3 next=5 asSlave=SERVICE_NOT_AVAILABLE`,
        `${mode} tornLog returnedBytes=0`,
        `${mode} lostLog reported=0 confirmed=0`,
        `${mode} lostLogInCrash reported=0 confirmed=0`,
        `${mode} emptyQueueFile entries=0 late=5`,
        `${mode} slowQueues next=5`,
        `${mode} timers delivered=2`,
        `${mode} oversized MESSAGE_ILLEGAL then=PUT_OK`,
      ]),
    ]);
  });

  test('loses nothing in a cluster whose master is disconnected or replaced', async ({ signal }) => {
    const ids = [
      'disconnected-master-acknowledges-nothing',
      'replaced-while-storing',
      'master-returns-while-sends-wait',
    ];
    const options = ['--target', `dist:${at('patched')}`, '--no-endings', '--parallel', '1'];
    const { report } = await runInChild('source-edit', [...ids, ...options], signal);
    assert.deepEqual(
      report.scenarios.map(({ verdict, loss }) => [verdict, loss?.answer]),
      ids.map(() => ['pass', 'no']),
    );
  });
});

test('the Java reproduction loses messages on 5.5.1, and none with the edit', {
  skip: skip || (await skipWithout('unshare', 'ip')),
}, async () => {
  await using folder = await temporaryFolder();
  for (const part of ['examples/lone-master', 'tools/lab/targets/listen-agent'])
    cpSync(path.join(projectRoot, part), path.join(folder.path, part), { recursive: true });
  const cwd = path.join(folder.path, 'examples/lone-master');
  const options = { cwd, reject: false, all: true } as const;
  await execa('mvn', ['-B', '-q', 'dependency:copy-dependencies', '-DoutputDirectory=lib'], { cwd });
  await patch('lone-master-acknowledges', path.join(cwd, 'lib'), path.join(cwd, 'fixed'));
  // The program uses RocketMQ's default ports, so it runs in its own network namespace.
  const run = (classes: string) =>
    execa('unshare', ['-rn', 'sh', '-c', `ip link set lo up && java -cp 'lib/*' LoneMaster.java ${classes}`], options);
  const stock = await run('');
  const fixed = await run('fixed');
  console.log(stock.all, fixed.all);
  assert.deepEqual([stock.exitCode, fixed.exitCode], [1, 0]);
});
