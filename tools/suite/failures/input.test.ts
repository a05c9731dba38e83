import assert from 'node:assert/strict';
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { readInputCluster } from './input.ts';

const sample = path.join(projectRoot, 'configs/samples/production');
const textOf = (name: string) => readFileSync(path.join(sample, name), 'utf8');

/** Reads the sample with one file added or replaced. A YAML file is read alone. */
async function readWith(name: string, content: string | Buffer) {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'switchlab-test-'));
  cpSync(sample, folder.path, { recursive: true });
  writeFileSync(path.join(folder.path, name), content);
  const place = /\.yaml$/i.test(name) ? path.join(folder.path, name) : folder.path;
  return (await readInputCluster({ path: place, sites: {}, hosts: [] }, null)).topology;
}

const topology = (group = 'replicas: 2') => `namesrvs: [{ release: new, controller: true }]
brokers: [{ group: a, release: new, roles: elected, ${group} }]
`;

test('a damaged configuration file is named with its defect', async () => {
  const name = 'controller-1.conf';
  await assert.rejects(
    readWith(name, Buffer.from(`\ufeff${textOf(name)}`, 'utf16le')),
    /controller-1\.conf:1: D6: the file is UTF-16/,
  );
  await assert.rejects(readWith(name, ''), /controller-1\.conf:1: D2: controllerDLegerPeers is empty/);
  await assert.rejects(readWith('broker-a-0.conf', ''), /broker-a-0\.conf sets no key of a broker/);
  await assert.rejects(
    readWith(name, textOf(name).replace(/(controllerDLegerPeers *= *)(.*)/, '$1"$2"')),
    /controller-1\.conf:\d+: D71: quotes around controllerDLegerPeers/,
  );
});

test('the metadata that macOS adds to a copy is not a configuration', async () => {
  assert.deepEqual(
    await readWith('._broker-a-0.conf', '\0\u0005\u0016\u0007Mac OS X'),
    await readWith('notes.txt', ''),
  );
});

test('a topology is recognized however its YAML is written', async () => {
  const plain = await readWith('t.yaml', topology());
  assert.deepEqual(await readWith('t.YAML', topology()), plain);
  assert.deepEqual(await readWith('t.yaml', topology().replaceAll(/^/gm, '  ')), plain);
  assert.deepEqual(await readWith('t.yaml', topology().replaceAll(/^(\w+):/gm, '"$1":')), plain);
  await assert.rejects(readWith('t.yaml', `${topology()}#${'x'.repeat(2 ** 20)}`), /larger than the limit of 1 MiB/);
});

test('values that a server would ignore, or that no machine can run, are refused', async () => {
  const refused = [
    ['replicas: 2, config: { allAckInSyncStateSet: yes }', /allAckInSyncStateSet.* must be true or false/],
    ['replicas: 2, config: { haMaxTimeSlaveNotCatchup: 15s }', /must be a number of type long/],
    ['replicas: 2, config: { flushDiskType: sync_flush }', /must be ASYNC_FLUSH or SYNC_FLUSH/],
    ['replicas: 2, hosts: [East-1, east-1]', /East-1 and east-1 differ only in case/],
    ['replicas: 10911', /must be at most 32/],
  ] as const;
  for (const [group, message] of refused) await assert.rejects(readWith('t.yaml', topology(group)), message);
  assert.ok(await readWith('t.yaml', topology('replicas: 2, config: { +flushDiskType: LAZY }')));
});

test('a topology is read alike with any line ends', async () => {
  const text = `# Production\n${topology()}`;
  for (const end of ['\r', '\r\n'])
    assert.deepEqual(await readWith('t.yaml', text.replaceAll('\n', end)), await readWith('t.yaml', text));
});
