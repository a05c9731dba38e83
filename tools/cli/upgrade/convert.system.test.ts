import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { contents, newConf, temporaryFolder, unpack } from '../../operate/convert/convert.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

const convert = (folder: string, ...args: string[]) => runInProcess('convert.ts', args, folder);

test('members on separate machines exchange summary lines and convert to identical stores', async (t) => {
  const folder = temporaryFolder(t);
  const stores = unpack('5.5.0-killed', folder);
  const conf = newConf(folder);
  const { exitCode, stderr } = await convert(folder, 'n0', '--conf', conf);
  assert.equal(exitCode, 3);
  assert.match(stderr, /^This is only the log of n0, .*run --line on their machines/);
  assert.ok(!existsSync(`${stores[0]}-converted`));

  const { stdout: lines } = await convert(folder, ...stores, '--line');
  writeFileSync(path.join(folder, 'group.txt'), `> npm says what it runs\n${lines}\n`);
  for (const store of ['n0', 'n1']) {
    const result = await convert(folder, '--conf', conf, '--lines', 'group.txt', store);
    assert.equal(result.exitCode, 0, result.stderr);
    assert.match(result.stdout, /Verified: 284 records, each in its queue at its offset\.\nNew store: .*-converted$/m);
    assert.match(result.stdout, /No release is known to be safe\. The releases command/);
  }
  const [first, second] = stores.slice(0, 2).map((store) => contents(`${store}-converted`));
  const ofMessages = (files: Map<string, Buffer>) => [...files].filter(([name]) => !name.startsWith('config/'));
  assert.deepEqual(ofMessages(second!), ofMessages(first!));
  const progress = 'config/consumerOffset.json';
  assert.deepEqual(
    (JSON.parse(String(second!.get(progress))) as { offsetTable: unknown }).offsetTable,
    (JSON.parse(String(first!.get(progress))) as { offsetTable: unknown }).offsetTable,
  );
});

for (const mode of [[], ['--in-place']]) {
  const command = ['convert', ...mode].join(' ');

  test(`${command} refuses one cleanly stopped member of three, and changes nothing`, async (t) => {
    const folder = temporaryFolder(t);
    unpack('4.9.7-clean', folder);
    const before = contents(folder);
    const { exitCode, stderr } = await convert(folder, 'n0', ...mode);
    assert.equal(exitCode, 3);
    assert.match(stderr, /only the log of n0/);
    assert.deepEqual(contents(folder), before);
  });

  test(`${command} keeps the file modes of the old store`, async (t) => {
    const folder = temporaryFolder(t);
    const [old = assert.fail()] = unpack('4.9.7-clean', folder);
    execFileSync('chmod', ['-R', 'u=rwX,g=rX,o=', old]);
    chmodSync(old, 0o710);
    chmodSync(path.join(old, 'config/consumerOffset.json'), 0o600);
    const { exitCode, stderr } = await convert(folder, 'n0', '--conf', newConf(folder), '--members', '1', ...mode);
    assert.equal(exitCode, 0, stderr);
    const store = mode.length === 0 ? `${old}-converted` : old;
    const unusual = ['.', ...readdirSync(store, { recursive: true, encoding: 'utf8' })].flatMap((name) => {
      const stats = statSync(path.join(store, name));
      const bits = (stats.mode & 0o777).toString(8);
      return bits === (stats.isDirectory() ? '750' : '640') ? [] : [`${name} ${bits}`];
    });
    assert.deepEqual(unusual, ['. 710', 'config/consumerOffset.json 600']);
  });
}

test('invalid arguments exit with 3 and a one-line error', async (t) => {
  const folder = temporaryFolder(t);
  for (const [args, why] of [
    [[], /Specify one or more of the group's store folders/],
    [['nowhere'], /nowhere is not a folder\. Specify the storePathRootDir/],
    [['nowhere', '--version', '4.9.7'], /controller mode was added in 5\.0\.0/],
    [['nowhere', '--lines', 'n0 begin=0'], /is not a complete summary/],
    // The value of `--lines` may be a file name, and this one exceeds the length limit for file names.
    [['nowhere', '--lines', `n0 begin=0 ${'x'.repeat(300)}`], /is not a complete summary/],
  ] as const) {
    const { exitCode, stderr } = await convert(folder, ...args);
    assert.equal(exitCode, 3);
    assert.match(stderr, why);
    assert.equal(stderr.split('\n').length, 1);
  }
});
