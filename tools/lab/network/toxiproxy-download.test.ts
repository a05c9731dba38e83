import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { type DownloadOptions, downloadToxiproxy } from './toxiproxy-download.ts';
import { withEnv } from '../../base/with-env.fixture.ts';

const program = '#!/bin/sh\n';
const release: DownloadOptions = {
  platform: 'os-cpu',
  sums: { 'os-cpu': createHash('sha256').update(program).digest('hex') },
  answerMs: 60_000,
  wholeMs: 60_000,
};

async function download(
  answer: RequestListener,
  look: (done: Promise<void>, folder: string) => Promise<void>,
  { mirrorOf = (port: number) => `http://127.0.0.1:${port}/some/where/`, timeouts = {} } = {},
): Promise<void> {
  await using folder = await temporaryFolder();
  const mirror = createServer(answer).listen(0, '127.0.0.1');
  await once(mirror, 'listening');
  const { port } = mirror.address() as AddressInfo;
  try {
    const env = { TOXIPROXY_MIRROR: mirrorOf(port), SWITCHLAB_OFFLINE: '', no_proxy: '127.0.0.1' };
    await withEnv(env, () =>
      look(downloadToxiproxy(path.join(folder.path, 'server'), { ...release, ...timeouts }), folder.path),
    );
  } finally {
    mirror.closeAllConnections();
    mirror.close();
  }
}

async function fails(answer: RequestListener, reason: RegExp, timeouts = {}): Promise<void> {
  await download(
    answer,
    async (done, folder) => {
      await assert.rejects(done, reason);
      assert.deepEqual(readdirSync(folder), []);
    },
    { timeouts },
  );
}

test('the release is downloaded from the mirror, complete and executable', async () => {
  const asked: (string | undefined)[] = [];
  const mirrorOf = (port: number) => `http://me:s%40cret@127.0.0.1:${port}/some/where`;
  await download(
    ({ url, headers }, response) => {
      asked.push(url, headers.authorization);
      response.end(program);
    },
    async (done, folder) => {
      await done;
      assert.deepEqual(readdirSync(folder), ['server']);
      assert.equal(readFileSync(path.join(folder, 'server'), 'utf8'), program);
      assert.equal(statSync(path.join(folder, 'server')).mode & 0o777, 0o755);
    },
    { mirrorOf },
  );
  const user = `Basic ${Buffer.from('me:s@cret').toString('base64')}`;
  assert.deepEqual(asked, ['/some/where/v2.12.0/toxiproxy-server-os-cpu', user]);
});

test('a file with the wrong checksum is rejected', async () => {
  await fails(
    (_, response) => response.end('something else'),
    /server-os-cpu is not the expected release: its SHA-256 does not match/,
  );
});

test('a missing file on the mirror is reported with its HTTP status', async () => {
  await fails((_, response) => response.writeHead(404).end(), /server-os-cpu: status 404/);
});

test('a download times out if the mirror does not respond or never finishes', async () => {
  await fails(() => undefined, /did not finish within 0\.3 s/, { answerMs: 300 });
  await fails((_, response) => response.write(program), /did not finish within 0\.6 s/, { wholeMs: 600 });
});

test('no download is attempted when offline, with a disabled or invalid mirror, or on an unknown platform', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'server');
  const refuses = (env: NodeJS.ProcessEnv, reason: RegExp, platform = 'os-cpu') =>
    withEnv(env, () => assert.rejects(downloadToxiproxy(file, { ...release, platform }), reason));
  await refuses({ SWITCHLAB_OFFLINE: '1' }, /--offline prevents downloading/);
  await refuses({ SWITCHLAB_OFFLINE: '', TOXIPROXY_MIRROR: 'none' }, /TOXIPROXY_MIRROR=none prevents downloading/);
  await refuses({ SWITCHLAB_OFFLINE: '', TOXIPROXY_MIRROR: 'ftp://127.0.0.1' }, /not a URL that begins with http/);
  await refuses({ SWITCHLAB_OFFLINE: '', TOXIPROXY_MIRROR: 'http://127.0.0.1:1' }, /no release for other/, 'other');
});
