import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { execa } from 'execa';
import { createClient, startCluster } from '../../api/index.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { rehearse } from '../upgrade/rehearse.fixture.ts';

const secret = 'unmistakable9secret';

function filesWithSecret(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  // The copies in `new-conf` are exact, and as secret as the originals.
  return files
    .filter(({ parentPath }) => !parentPath.includes('new-conf'))
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .filter((file) => readFileSync(file, 'latin1').includes(secret));
}

async function commandLinesBelow(pid: number): Promise<string[]> {
  const { stdout } = await execa('ps', ['-A', '-ww', '-o', 'pid=', '-o', 'ppid=', '-o', 'args=']);
  const all = stdout.split('\n').flatMap((line) => {
    const [, processId, parent, args] = /^\s*(\d+)\s+(\d+)\s+(.*)$/.exec(line) ?? [];
    return args === undefined ? [] : [{ processId: Number(processId), parent: Number(parent), args }];
  });
  const pids = new Set([pid]);
  // Repeat until no pid is added: pids wrap around, so `ps` may list a child before its parent.
  for (let known = 0; known < pids.size;) {
    known = pids.size;
    for (const { processId, parent } of all) if (pids.has(parent)) pids.add(processId);
  }
  return all.filter(({ parent }) => pids.has(parent)).map(({ args }) => args);
}

for (const [sample, plan, from] of [
  ['acl1-4.9.7', 'fixed-roles-to-users', 'reference:old'],
  ['acl2-5.3.3', 'rolling-restart', 'reference:new'],
] as const)
  test(`${sample}: rehearsing a secured cluster succeeds, and leaks no secret into files, output or command lines`, async (t) => {
    await using folder = await temporaryFolder();
    cpSync(path.join(projectRoot, 'golden/acl/samples', sample), folder.path, { recursive: true });
    for (const name of readdirSync(folder.path)) {
      const file = path.join(folder.path, name);
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll('12345678', secret));
    }
    const more = ['--from', from, '--to', 'reference:new', '--profile', 'compressed', '--changes'];
    const { run, results } = rehearse(t, folder.path, { plan, stores: {} }, { more });
    const commandLines = new Set<string>();
    const ended = new AbortController();
    const looks = (async () => {
      while (!ended.signal.aborted) {
        for (const line of await commandLinesBelow(run.pid!)) commandLines.add(line);
        await delay(200);
      }
    })();
    const { exitCode, all } = await run;
    ended.abort();
    await looks;
    assert.equal(exitCode, 2, all);
    assert.ok(
      [...commandLines].some((line) => line.includes('mqbroker')),
      'no broker was seen',
    );
    assert.deepEqual(
      [...commandLines].filter((line) => line.includes(secret)),
      [],
    );
    assert.ok(!all.includes(secret));
    assert.ok(readdirSync(results).includes('runbook.md'));
    assert.deepEqual(filesWithSecret(results), []);
  });

test('a cluster with access control accepts signed requests, rejects unsigned ones, and logs no secret', async () => {
  await using folder = await temporaryFolder();
  const initAuthenticationUser = JSON.stringify({ username: 'operator', password: secret });
  const lines: string[] = [];
  await using cluster = await startCluster({
    accessControl: true,
    config: { broker: { initAuthenticationUser } },
    logFolder: folder.path,
    log: (line) => lines.push(line),
  });
  assert.deepEqual(cluster.account, { accessKey: 'operator', secretKey: secret });
  await cluster.send('Orders', 'signed');
  const { namesrvAddr, account } = cluster;
  await using stranger = createClient({ namesrvAddr, sendTimeoutMs: 2_000 });
  await assert.rejects(stranger.send('Orders', 'unsigned'), /username cannot be null/);
  await using signing = createClient({ namesrvAddr, account });
  const texts: string[] = [];
  for await (const { text } of signing.consume('Orders', { group: 'billing', idleMs: 500 })) texts.push(text);
  assert.deepEqual(texts, ['signed']);
  await cluster.stop();
  assert.ok(!lines.join('\n').includes(secret));
  assert.deepEqual(filesWithSecret(folder.path), []);
});
