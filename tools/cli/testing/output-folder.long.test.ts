import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { lockResultFolder } from '../../lab/machine/held-folder.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { fixtureReport } from '../../suite/report/fixture/run.ts';

const sample = path.join(projectRoot, 'configs/samples/production-4.9');
const dryRun = ['--dry-run', '--goal', 'controller-mode', '--controllers', 'mq1,mq2,mq3', '--from', 'reference:old'];

function switchlab(folder: string, ...args: string[]) {
  const program = path.join(projectRoot, 'tools/cli/switchlab.ts');
  return startCommand([program, ...args, '--output', folder], {
    env: { INIT_CWD: folder },
    expectsInconclusive: true,
  });
}

function contentsOf(folder: string): string[][] {
  return filesBelow(folder).map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]);
}

test("commands refuse to write to a folder of the user's own files that --output and --name point to", async () => {
  await using output = await temporaryFolder();
  const prod = path.join(output.path, 'prod');
  cpSync(sample, prod, { recursive: true });
  writeFileSync(path.join(prod, 'NOTES.txt'), 'mine');
  const before = contentsOf(prod);
  const commands = [
    ['rehearse', 'prod', ...dryRun],
    ['conformance', '--tags', '@CTL-CMP-07'],
    ['campaign', '--for', '1s'],
  ];
  for (const command of commands) {
    const { exitCode, stderr } = await switchlab(output.path, ...command, '--name', 'prod');
    assert.match(stderr, /^prod holds .*\. Nothing was changed: choose another --name or --output\.$/);
    assert.equal(exitCode, 3);
    assert.deepEqual(contentsOf(prod), before);
  }
});

test('a rehearsal replaces its own results, unless they are in use or its input links to them', async () => {
  await using output = await temporaryFolder();
  const rehearse = (input: string) => switchlab(output.path, 'rehearse', input, ...dryRun, '--name', 'r');
  for (const _ of [1, 2]) assert.equal((await rehearse(sample)).stderr, '');
  const linked = path.join(output.path, 'linked');
  cpSync(sample, linked, { recursive: true, filter: (file) => !file.endsWith('broker-a-0.conf') });
  symlinkSync(path.join(output.path, 'r/new-conf/broker-a-0.conf'), path.join(linked, 'broker-a-0.conf'));
  assert.match((await rehearse(linked)).stderr, /^r holds an input of this command, linked\/broker-a-0\.conf\./);
  await using _held = await lockResultFolder(path.join(output.path, 'r'));
  assert.match((await rehearse(sample)).stderr, /^r is in use by process/);
});

test("report show does not overwrite another program's report", async () => {
  await using output = await temporaryFolder();
  const folder = path.join(output.path, 'ci');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'report.json'), JSON.stringify(fixtureReport([])));
  writeFileSync(path.join(folder, 'junit.xml'), '<testsuites name="shop"/>');
  const { exitCode, stderr } = await switchlab(output.path, 'report', 'show', 'ci');
  assert.match(stderr, /^ci holds junit\.xml, which Switchlab did not write/);
  assert.equal(exitCode, 3);
});
