import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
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
      'Links: the built-in server, because there is no Toxiproxy, and TOXIPROXY_MIRROR=none prevents downloading it.',
    );
    assert.deepEqual(await new Toxiproxy(server.url!).getAll(), {});
  });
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
