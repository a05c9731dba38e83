import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { Toxiproxy } from 'toxiproxy-node-client';
import { temporaryFolder } from '../machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { startLinkServer } from './link-server.ts';
import { withEnv } from '../../base/with-env.fixture.ts';

/** No Toxiproxy is there, and none is fetched. */
function bare(folder: string): NodeJS.ProcessEnv {
  const nothing = { TOXIPROXY_BIN: '', TOXIPROXY_MIRROR: 'none', SWITCHLAB_OFFLINE: '', SWITCHLAB_LINKS: '' };
  return { ...nothing, PATH: folder, XDG_CACHE_HOME: folder };
}

test('without a Toxiproxy the built-in server serves, and says why it does', async () => {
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

test('who asks for Toxiproxy where there is none is told how to get it', async () => {
  await using folder = await temporaryFolder();
  await withEnv({ ...bare(folder.path), SWITCHLAB_LINKS: 'toxiproxy' }, async () => {
    await assert.rejects(startLinkServer({ runFolder: folder.path }), (thrown) => {
      assert.ok(thrown instanceof SetupError);
      assert.match(thrown.message, /there is no Toxiproxy.*go install .*toxiproxy.*TOXIPROXY_BIN/s);
      return true;
    });
  });
});

test('another word than those two is refused', async () => {
  await withEnv({ SWITCHLAB_LINKS: 'toxi' }, async () => {
    await assert.rejects(
      startLinkServer({ runFolder: '/nowhere' }),
      /SWITCHLAB_LINKS is "toxi": it must be builtin, toxiproxy or unset/,
    );
  });
});

test('TOXIPROXY_BIN that names no program is not passed over', async () => {
  await using folder = await temporaryFolder();
  await withEnv({ ...bare(folder.path), TOXIPROXY_BIN: path.join(folder.path, 'none') }, async () => {
    await using server = await startLinkServer({ runFolder: folder.path });
    assert.match(server.text, /built-in server, because TOXIPROXY_BIN names .*none, which cannot be executed\.$/);
  });
});

test('a Toxiproxy that does not serve is replaced, and leaves nothing behind', async () => {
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
