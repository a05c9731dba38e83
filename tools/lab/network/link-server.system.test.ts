import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { Toxiproxy } from 'toxiproxy-node-client';
import { temporaryFolder } from '../machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { startLinkServer } from './link-server.ts';
import { withEnv } from '../../base/with-env.fixture.ts';

/** Returns an environment in which Toxiproxy is neither installed nor downloadable. */
function bare(folder: string): NodeJS.ProcessEnv {
  const nothing = { TOXIPROXY_BIN: '', TOXIPROXY_MIRROR: 'none', SWITCHLAB_OFFLINE: '', SWITCHLAB_LINKS: '' };
  return { ...nothing, PATH: folder, XDG_CACHE_HOME: folder };
}

test('without Toxiproxy, the built-in link server is used and the reason is reported', async () => {
  await using folder = await temporaryFolder();
  await withEnv(bare(folder.path), async () => {
    await using server = await startLinkServer({ runFolder: folder.path });
    assert.equal(server.name, 'built-in');
    assert.equal(
      server.text,
      'Links: the built-in server, because there is no Toxiproxy, and TOXIPROXY_MIRROR=none prevents downloading it. To reach it, set TOXIPROXY_MIRROR, GOPROXY or HTTPS_PROXY; to do without, SWITCHLAB_LINKS=builtin.',
    );
    assert.deepEqual(await new Toxiproxy(server.url!).getAll(), {});
  });
});

test('another process does not repeat a failed download, unless the mirror has changed', async (t) => {
  await using folder = await temporaryFolder();
  const requests: string[] = [];
  const mirror = createServer((request, response) => {
    requests.push(request.url!.split('/')[1]!);
    response.writeHead(403).end();
  });
  await once(mirror.listen(0, '127.0.0.1'), 'listening');
  t.after(() => mirror.close());
  const { port } = mirror.address() as AddressInfo;
  const lookUp = async (place: string) => {
    const script = `import { findToxiproxy } from '${import.meta.resolve('./toxiproxy-binary.ts')}'; console.log((await findToxiproxy()).missing)`;
    const env = { ...bare(folder.path), TOXIPROXY_MIRROR: `http://127.0.0.1:${port}/${place}`, NO_PROXY: '127.0.0.1' };
    return (await execa(process.execPath, ['--input-type=module', '--eval', script], { env })).stdout;
  };

  const first = await lookUp('first');
  assert.match(first, /status 403.*HTTPS_PROXY/);
  assert.equal(await lookUp('first'), first);
  await lookUp('second');
  assert.deepEqual(requests, ['first', 'second']);
});

test('SWITCHLAB_LINKS=toxiproxy fails with installation instructions if Toxiproxy is missing', async () => {
  await using folder = await temporaryFolder();
  await withEnv({ ...bare(folder.path), SWITCHLAB_LINKS: 'toxiproxy' }, async () => {
    await assert.rejects(startLinkServer({ runFolder: folder.path }), (thrown) => {
      assert.ok(thrown instanceof SetupError);
      assert.match(thrown.message, /there is no Toxiproxy.*go install .*toxiproxy.*TOXIPROXY_BIN/s);
      return true;
    });
  });
});

test('SWITCHLAB_LINKS accepts only builtin or toxiproxy', async () => {
  await withEnv({ SWITCHLAB_LINKS: 'toxi' }, async () => {
    await assert.rejects(
      startLinkServer({ runFolder: '/nowhere' }),
      /SWITCHLAB_LINKS is "toxi": it must be builtin, toxiproxy or unset/,
    );
  });
});

test('a TOXIPROXY_BIN that cannot be executed is reported as the reason for using the built-in server', async () => {
  await using folder = await temporaryFolder();
  await withEnv({ ...bare(folder.path), TOXIPROXY_BIN: path.join(folder.path, 'none') }, async () => {
    await using server = await startLinkServer({ runFolder: folder.path });
    assert.match(server.text, /built-in server, because TOXIPROXY_BIN names .*none, which cannot be executed\.$/);
  });
});

test('the built-in server replaces a Toxiproxy that fails to start, and only the logs remain', async () => {
  await using folder = await temporaryFolder();
  const program = path.join(folder.path, 'broken');
  writeFileSync(program, '#!/bin/sh\necho no such flag\nexit 2\n', { mode: 0o755 });
  const env = { TOXIPROXY_BIN: program, TMPDIR: folder.path, SWITCHLAB_LINKS: '' };
  await withEnv(env, async () => {
    await using server = await startLinkServer({ runFolder: folder.path });
    assert.match(server.text, /^Links: the built-in server, because .*broken is not responding; see .*toxiproxy\.log/);
    assert.ok(!server.text.includes('\n'));
  });
  await withEnv({ ...env, SWITCHLAB_LINKS: 'toxiproxy' }, async () => {
    await assert.rejects(startLinkServer({ runFolder: folder.path }), /exit code 2.*no such flag/s);
  });
  assert.deepEqual(readdirSync(folder.path).sort(), ['broken', 'links.log', 'toxiproxy.log']);
});
