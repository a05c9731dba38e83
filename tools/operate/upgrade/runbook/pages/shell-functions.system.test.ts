import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';
import { type DryRun, dryRun } from '../../testing/dry-run.fixture.ts';
import { embeddedControllers, presentCluster } from '../../testing/windows.fixture.ts';

const options = { from: '4.9.7', to: '5.5.1', add: [embeddedControllers] };
const codeOf = (written: DryRun['written']): string[] =>
  Array.from(
    [written.get('window.md'), written.get('rollback.md')].join('').matchAll(/^```sh\n([^]*?)^```$/gm),
    ([, code]) => code!,
  );

test('the window defines the variables of mqadmin once, and its function passes them on', async () => {
  await using folder = await temporaryFolder();
  const newHome = path.join(folder.path, 'mq-5.5.1');
  writeFiles(newHome, { 'bin/mqadmin': 'echo "$JAVA_HOME $ROCKETMQ_HOME $# $3"' });
  const { written } = await dryRun([presentCluster], { ...options, newHome });
  const [definitions, ...blocks] = codeOf(written);
  assert.doesNotMatch(blocks.join(), /ROCKETMQ_HOME=\S+ sh /);
  const { stdout } = await execa('sh', ['-c', `${definitions}mqadmin_5_5_1 clusterList -n 'a b'`]);
  assert.equal(stdout, `/usr/lib/jvm/java-11-openjdk-amd64 ${newHome} 3 a b`);
});

test('without the functions, every block that needs one fails, passes no check, and changes no configuration', async () => {
  await using folder = await temporaryFolder();
  const { written } = await dryRun([presentCluster], options);
  const blocks = codeOf(written).slice(1);
  const needing = new Set(blocks.filter((block) => block.includes('mqadmin_')));
  assert.ok(needing.size > 20);
  writeFiles(folder.path, { 'broker.conf': 'brokerName=a\n' });
  for (const block of needing) {
    const local = `sleep() { :; }\n${block.replaceAll('/etc/rocketmq', folder.path)}`;
    const { exitCode, stdout } = await execa('sh', ['-c', local], { env: { HOME: folder.path }, reject: false });
    assert.ok(exitCode !== 0 && !stdout.includes('PASS'), block);
    assert.equal(readFileSync(path.join(folder.path, 'broker.conf'), 'utf8'), 'brokerName=a\n', block);
  }
});
