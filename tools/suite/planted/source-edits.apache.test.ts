// Tests the source edits in `matrix/fixes` by compiling them and putting them first on the release's class path.
import assert from 'node:assert/strict';
import { cpSync, globSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { installApache } from '../../lab/targets/apache-installation.ts';
import { everyRole, javaRunserverScript, writeDistribution } from '../../lab/targets/dist.fixture.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { runInChild } from '../conformance/child-run.ts';

const fixes = path.join(projectRoot, 'matrix/fixes');
const skip = await skipWithout('java', 'javac', 'mvn');
const compile = (id: string, lib: string, classes: string) =>
  execa('sh', [path.join(fixes, 'patch.sh'), id, lib, classes]);

for (const id of globSync('*.sed', { cwd: fixes }).map((file) => path.parse(file).name))
  test(`the source edit for ${id} cures its scenario on 5.5.1`, { skip }, async ({ signal }) => {
    await using folder = await temporaryFolder();
    const runserver = javaRunserverScript.replace('-cp "', '-cp "$ROCKETMQ_HOME/fixed:');
    const home = writeDistribution(folder.path, { version: '', roles: everyRole, runserver });
    const { lib } = await installApache('5.5.1', 'new');
    for (const jar of readdirSync(lib)) symlinkSync(path.join(lib, jar), path.join(home, 'lib', jar));
    const { stdout } = await compile(id, lib, path.join(home, 'fixed'));
    assert.match(stdout, /^--- a\/store\/src\/main\/java\//);
    const { scenario } = knownIssues().find((one) => one.id === id)!.proof!;
    const { report } = await runInChild('source-edit', [scenario, '--target', `dist:${home}`, '--no-endings'], signal);
    assert.deepEqual(
      report.scenarios.map(({ verdict, loss }) => [verdict, loss?.answer]),
      [['pass', 'no']],
    );
  });

test('the Java reproduction loses messages on 5.5.1, and none with the edit', {
  skip: skip || (await skipWithout('unshare', 'ip')),
}, async () => {
  await using folder = await temporaryFolder();
  cpSync(path.join(projectRoot, 'examples/lone-master'), folder.path, { recursive: true });
  const options = { cwd: folder.path, reject: false, all: true } as const;
  await execa('mvn', ['-B', '-q', 'dependency:copy-dependencies', '-DoutputDirectory=lib'], { cwd: folder.path });
  await compile('lone-master-acknowledges', path.join(folder.path, 'lib'), path.join(folder.path, 'fixed'));
  // The program uses RocketMQ's default ports, so it runs in its own network namespace.
  const run = (classes: string) =>
    execa('unshare', ['-rn', 'sh', '-c', `ip link set lo up && java -cp 'lib/*' LoneMaster.java ${classes}`], options);
  const [stock, fixed] = [await run(''), await run('fixed')];
  console.log(stock.all, fixed.all);
  assert.deepEqual([stock.exitCode, fixed.exitCode], [1, 0]);
});
