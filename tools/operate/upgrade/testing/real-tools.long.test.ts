import { parse } from 'yaml';
import { appendFileSync, chmodSync, cpSync, existsSync, globSync, mkdirSync, readFileSync } from 'node:fs';
import assert from 'node:assert/strict';
import { execa } from 'execa';
import path from 'node:path';
import { test } from 'node:test';
import type { Files } from './planned.fixture.ts';
import type { InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { casesFolder, commandsAmong, runbookFor } from './cases.fixture.ts';
import { diffLines, isNewFile } from '../runbook/instruction-text.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from './containers.fixture.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';

// These tests run a runbook's commands and diffs through the real Docker Compose, systemd-analyze, sh and patch.

const succeeds = async (program: string, ...args: string[]) =>
  (await execa(program, args, { reject: false })).exitCode === 0;
const hasPlugin = await succeeds('docker', 'compose', 'version');
const hasCompose = hasPlugin || (await succeeds('docker-compose', 'version'));
const withoutCompose = !hasCompose && 'install Docker Compose (Debian: docker-compose); no engine is needed';
const withoutPatch = await skipWithout('patch');

async function applyDiffs(parts: readonly InstructionPart[], cwd: string): Promise<void> {
  for (const part of parts)
    if (part.kind === 'edit')
      await execa('patch', ['-p0', '--forward', '--batch'], { cwd, input: `${diffLines(part).join('\n')}\n` });
}

/** Returns the project as Compose resolves it, by running `call` with `config` instead of `up -d`. */
async function resolved(call: string, cwd: string): Promise<{ services: Record<string, { image: string }> }> {
  const line = call.replace(/ up -d.*/, ' config').replace('docker compose', hasPlugin ? '$&' : 'docker-compose');
  return parse((await execa('sh', ['-c', line], { cwd })).stdout) as Awaited<ReturnType<typeof resolved>>;
}

for (const name of ['compose-two-files', 'compose-override-image', 'compose-project-name', 'compose-enable-proxy'])
  test(`${name}: Compose sees the user's project, with only one image changed`, {
    skip: withoutCompose || withoutPatch,
  }, async () => {
    await using folder = await temporaryFolder();
    const cwd = path.join(folder.path, name);
    cpSync(path.join(casesFolder, name), cwd, { recursive: true });
    const script = path.join(cwd, 'up.sh');
    const usual = existsSync(script) ? /^docker .*/m.exec(readFileSync(script, 'utf8'))![0] : 'docker compose up -d';
    const before = await resolved(usual, cwd);
    const { partsOf, rollbackOf } = await runbookFor({ paths: [name], base: folder.path });
    const [start] = commandsAmong(partsOf('start', 'broker-s'));
    await applyDiffs(partsOf('upgrade', 'broker-s'), folder.path);
    const expected = structuredClone(before);
    expected.services['broker-s']!.image = 'apache/rocketmq:5.3.3';
    assert.deepEqual(await resolved(start!, cwd), expected);
    await applyDiffs(rollbackOf('upgrade', 'broker-s'), folder.path);
    assert.deepEqual(await resolved(start!, cwd), before);
  });

/** Copies a test case to `root`, and prefixes its /opt and /home paths with `root`. */
function rooted(name: string, root: string): void {
  const from = path.join(casesFolder, name);
  const files = globSync('mq*/*', { cwd: from }).map((file) => [
    file,
    readFileSync(path.join(from, file), 'utf8').replaceAll(/\/(opt|home)\//g, `${root}$&`),
  ]);
  writeFiles(root, Object.fromEntries(files) as Files);
}

/** Creates a fake release whose programs print their arguments and environment. */
function release(home: string): void {
  for (const program of ['mqbroker', 'mqnamesrv', 'mqcontroller', 'mqshutdown']) {
    writeFiles(home, { [`bin/${program}`]: `#!/bin/sh\necho "${home} ${program} $* $ROCKETMQ_HOME $JAVA_OPT_EXT"\n` });
    chmodSync(path.join(home, 'bin', program), 0o755);
  }
}

test("systemd accepts the edited units and the new controller's unit", {
  skip: await skipWithout('systemd-analyze', 'patch'),
}, async () => {
  await using folder = await temporaryFolder();
  rooted('units-execstop', folder.path);
  const paths = ['mq1', 'mq2', path.join(casesFolder, 'new-controllers')];
  const { preparation, partsOf } = await runbookFor({
    paths,
    base: folder.path,
    plan: 'master-slave-beside-old-nameservers',
  });
  const verify = async (unit: string) => {
    const { exitCode, all } = await execa('systemd-analyze', ['verify', '--man=no', unit], {
      cwd: folder.path,
      all: true,
      reject: false,
    });
    return { exitCode, complaints: all.split('\n').filter((line) => line.includes('rocketmq')) };
  };
  // Only the new release exists, so a path into the old one fails.
  release(path.join(folder.path, 'opt/rocketmq-5.3.3'));
  const broker = './mq1/rocketmq-broker@b.service';
  assert.notEqual((await verify(broker)).exitCode, 0);
  const edits = preparation.filter((part) => part.kind === 'edit');
  await applyDiffs([...edits.filter((edit) => !isNewFile(edit)), ...partsOf('upgrade', 'mq1-broker-a')], folder.path);
  writeFiles(folder.path, { 'rocketmq-controller.service': `${diffLines(edits.find(isNewFile)!).join('\n')}\n` });
  for (const unit of [broker, './rocketmq-controller.service'])
    assert.deepEqual(await verify(unit), { exitCode: 0, complaints: [] });
});

test('the start command taken from a two-server script starts only the broker, on the new release, with its options and ACLs', {
  skip: withoutPatch,
}, async () => {
  await using folder = await temporaryFolder();
  const root = folder.path;
  rooted('start-scripts', root);
  appendFileSync(path.join(root, 'mq1/broker-a.properties'), 'aclEnable=true\n');
  const [old, next] = ['4.9.7', '5.3.2'].map((version) => `${root}/opt/rocketmq-all-${version}-bin-release`) as [
    string,
    string,
  ];
  for (const home of [old, next]) release(home);
  writeFiles(old, { 'conf/acl/plain_acl.yml': 'own', 'conf/tls.properties': 'own', 'conf/rmq-proxy.json': 'own' });
  writeFiles(next, { 'conf/plain_acl.yml': 'sample', 'conf/rmq-proxy.json': 'sample', 'conf/broker.conf': 'new' });
  mkdirSync(path.join(root, 'home/rocketmq'), { recursive: true });
  const { preparation, partsOf } = await runbookFor({ paths: ['mq1', 'mq2'], base: root, to: '5.3.2' });
  await applyDiffs(partsOf('upgrade', 'broker-a'), root);
  const carryOver = commandsAmong(preparation).filter((line) => /^(rm|cp -a|chown) /.test(line));
  // Background programs inherit descriptor 3, so `execa` waits until they have exited.
  for (const line of [...carryOver, ...commandsAmong(partsOf('start', 'broker-a'))])
    await execa('sh', ['-c', `exec 3>&1; ${line}`], { cwd: path.join(root, 'mq1'), reject: !line.startsWith('cp') });
  const contents = (cwd: string) =>
    Object.fromEntries(globSync('**/*.*', { cwd }).map((file) => [file, readFileSync(path.join(cwd, file), 'utf8')]));
  assert.deepEqual(contents(`${next}/conf`), {
    'acl/plain_acl.yml': 'own',
    'tls.properties': 'own',
    'rmq-proxy.json': 'own',
    'broker.conf': 'new',
  });
  const outputs = contents(`${root}/home/rocketmq`);
  assert.deepEqual(Object.keys(outputs), ['broker.out']);
  assert.ok(
    outputs['broker.out']!.startsWith(`${next} mqbroker -c /etc/rocketmq/broker-a.properties ${next} -Xms192m `),
    outputs['broker.out'],
  );
});
