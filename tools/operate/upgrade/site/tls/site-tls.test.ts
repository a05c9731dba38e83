import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { silentLog } from '../../../../../reference-impl/base/log.ts';
import { javaProperties } from '../../../../../reference-impl/base/java-options.ts';
import { createProcessTls } from '../../../../../reference-impl/tls/process-tls.ts';
import { readTlsSettings } from '../../../../../reference-impl/tls/settings.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { plaintextSiteTls, siteTlsOf } from './site-tls.ts';

test('servers keep their own TLS settings, with generated certificates in place of those not on this machine', async () => {
  await using folder = await temporaryFolder();
  cpSync(path.join(projectRoot, 'golden/acl/samples/tls-5.3.3'), folder.path, { recursive: true });
  const servers = sampleServers(['.'], { base: folder.path });
  const { client, notes, optionsOf } = siteTlsOf(servers, folder.path, path.join(folder.path, 'tls'));
  assert.ok(client !== null);
  assert.match(notes.join('\n'), /^\/opt\/rocketmq\/run\/certs\/server\.key is not on this machine/);
  assert.equal(servers.length, 3);
  for (const server of servers) {
    const properties = javaProperties({ JAVA_OPT_EXT: optionsOf(server).join(' ') });
    const { mode, testMode, server: serverSide } = readTlsSettings(properties, 'new');
    assert.deepEqual(
      [mode, testMode, serverSide.needClientAuth, serverSide.authClient],
      ['enforcing', false, 'require', true],
    );
    assert.match(readFileSync(serverSide.keyPath, 'utf8'), /PRIVATE KEY/);
    const role = { release: 'new', log: silentLog, isBroker: true, useTLS: false } as const;
    assert.equal(createProcessTls(properties, role).server?.servesPlain, false);
  }
});

test('TLS is off without Java TLS options, and options in a start script are passed on unchanged', async () => {
  await using around = await temporaryFolder();
  const folder = { path: path.join(around.path, 'site') };
  mkdirSync(path.join(folder.path, 'notes.txt'), { recursive: true });
  writeFileSync(path.join(around.path, 'somebody-else.sh'), 'java -Dtls.server.mode=enforcing\n');
  for (const name of ['broker-1.conf', 'broker-2.conf', 'namesrv.conf'])
    cpSync(path.join(projectRoot, 'golden/acl/samples/tls-5.3.3', name), path.join(folder.path, name));
  const servers = sampleServers(['.'], { base: folder.path });
  const site = () => siteTlsOf(servers, folder.path, path.join(folder.path, 'tls'));
  assert.equal(site(), plaintextSiteTls);
  writeFileSync(path.join(folder.path, 'start.sh'), 'export JAVA_OPT_EXT="-Xmx4g -Dtls.enable=true"\n');
  const { client, notes, optionsOf } = site();
  assert.ok(client !== null);
  assert.deepEqual(notes, []);
  assert.ok(optionsOf(servers[0]!).includes('-Dtls.enable=true'));
});
