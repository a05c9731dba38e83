import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect, type ConnectionOptions } from 'node:tls';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { javaProperties } from '../base/java-options.ts';
import { silentLog } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { ClientTls } from '../remoting/types.ts';
import { fileCertificateProvider } from './certificates.ts';
import { createClientTls } from './client-tls.ts';
import { createServerTls } from './server-tls.ts';
import { usesTlsAsClient, readTlsSettings } from './settings.ts';
import { probeTlsServer, certificateFolder, startTlsServer, tlsSettings } from './tls.fixture.ts';

const folder = certificateFolder();
const at = (name: string) => join(folder, name);
const read = (name: string) => readFileSync(at(name));

const serverProperties = {
  'tls.test.mode.enable': 'false',
  'tls.server.keyPath': at('server.key'),
  'tls.server.certPath': at('server.pem'),
  'tls.server.trustCertPath': at('authority.pem'),
};
const required = { ...serverProperties, 'tls.server.need.client.auth': 'require' };

/** The server settings, keyed by their names in the recordings. */
const settings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'no setting': {},
  disabled: { 'tls.server.mode': 'disabled' },
  enforcing: { 'tls.server.mode': 'enforcing' },
  'unknown mode "strict"': { 'tls.server.mode': 'strict' },
  'own certificate, test mode left on': { ...serverProperties, 'tls.test.mode.enable': 'true' },
  'own certificate': serverProperties,
  'own certificate, optional client certificate': {
    ...serverProperties,
    'tls.server.need.client.auth': 'optional',
    'tls.server.authClient': 'true',
  },
  'client certificate required, authClient=false': required,
  'client certificate required and checked': {
    ...required,
    'tls.server.authClient': 'true',
    'tls.server.mode': 'enforcing',
  },
  'key file missing': { ...serverProperties, 'tls.server.keyPath': at('none.key') },
};

/** By default the client does not verify the server. */
function clientWith(options: ConnectionOptions): ClientTls {
  return {
    async secure(socket) {
      const secured = connect({ rejectUnauthorized: false, ...options, socket, checkServerIdentity: () => undefined });
      await once(secured, 'secureConnect');
      return secured;
    },
  };
}

const checked = { rejectUnauthorized: true, ca: read('authority.pem') };
const clients: Readonly<Record<string, ClientTls | null>> = {
  plain: null,
  'TLS, nothing checked': clientWith({}),
  'TLS, server checked': clientWith(checked),
  'TLS, client certificate': clientWith({ ...checked, key: read('client.key'), cert: read('client.pem') }),
  'TLS, certificate of another authority': clientWith({ key: read('stranger.key'), cert: read('stranger.pem') }),
  'TLS 1.1': clientWith({ minVersion: 'TLSv1.1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' }),
  'TLS 1.2': clientWith({ maxVersion: 'TLSv1.2' }),
  'TLS 1.3': clientWith({ minVersion: 'TLSv1.3' }),
};

type Recording = Readonly<Record<string, string>>;

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const) {
  const file = new URL(`../../golden/tls/${version}.json`, import.meta.url);
  for (const { setting, ...recorded } of JSON.parse(readFileSync(file, 'utf8')) as Recording[]) {
    const properties = settings[setting!];
    if (properties === undefined) continue;
    test(`${setting}: the server accepts the same clients as ${version}`, async (t) => {
      const address = await startTlsServer(t, tlsSettings(properties, release));
      for (const [client, outcome] of Object.entries(recorded)) {
        const expected = outcome.startsWith('answer') ? 'answer' : 'closed';
        assert.equal(await probeTlsServer(address, clients[client]!), expected, client);
      }
    });
  }
}

test('settings with which no client could connect are rejected at startup', () => {
  const start = (properties: Record<string, string>, release?: 'old') =>
    createServerTls(tlsSettings({ ...serverProperties, ...properties }, release), silentLog);
  assert.throws(() => start({ 'tls.server.keyPath': '' }), /tls\.server\.keyPath is missing/);
  const enforcing = { 'tls.server.mode': 'enforcing' };
  assert.throws(() => start({ ...enforcing, 'tls.server.keyPath': at('none.key') }), /none\.key/);
  assert.throws(() => start({ ...enforcing, 'tls.server.keyPath': at('client.key') }), { code: 'TLS_ILLEGAL' });
  writeFileSync(at('pkcs1.key'), '-----BEGIN RSA PRIVATE KEY-----');
  assert.throws(() => start({ 'tls.server.keyPath': at('pkcs1.key') }, 'old'), /PKCS#1/);
});

test('a renewed certificate is used for new connections, and a corrupt one is ignored', () => {
  const clock = new ManualClock(0);
  const files = { 'tls.server.keyPath': at('renewed.key'), 'tls.server.certPath': at('renewed.pem') };
  const copy = (name: string) => {
    copyFileSync(at(`${name}.key`), at('renewed.key'));
    copyFileSync(at(`${name}.pem`), at('renewed.pem'));
    clock.advance(500);
  };
  copy('server');
  const certificate = fileCertificateProvider(tlsSettings({ ...serverProperties, ...files }), silentLog, clock);
  const shown = () => String(certificate().cert);
  assert.equal(shown(), String(read('server.pem')));
  copy('client');
  assert.equal(shown(), String(read('client.pem')));
  writeFileSync(at('renewed.pem'), 'damaged');
  clock.advance(500);
  assert.equal(shown(), String(read('client.pem')));
  copy('server');
  assert.equal(shown(), String(read('server.pem')));
});

test("a TLS client presents its certificate and verifies the server's", async (t) => {
  const mine = { 'tls.client.keyPath': at('client.key'), 'tls.client.certPath': at('client.pem') };
  const checks = { 'tls.client.authServer': 'true', 'tls.client.trustCertPath': at('authority.pem') };
  const client = (properties: Record<string, string>) =>
    createClientTls(tlsSettings({ 'tls.test.mode.enable': 'false', ...properties }));
  const address = await startTlsServer(t, tlsSettings({ ...required, 'tls.server.authClient': 'true' }));
  assert.equal(await probeTlsServer(address, client({ ...mine, ...checks })), 'answer');
  assert.equal(await probeTlsServer(address, client(checks)), 'closed');
  const strange = { ...mine, ...checks, 'tls.client.trustCertPath': at('stranger.pem') };
  assert.equal(await probeTlsServer(address, client(strange)), 'closed');
  assert.equal(await probeTlsServer(address, client({ ...mine, 'tls.client.keyPath': at('none.key') })), 'closed');
});

test('a process connects with TLS if tls.enable is set or its server mode is enforcing', () => {
  const asks = (properties: Record<string, string>, release: Release, isBroker: boolean) =>
    usesTlsAsClient(tlsSettings(properties, release), isBroker);
  const enforcing = { 'tls.server.mode': 'enforcing' };
  assert.deepEqual([asks({}, 'new', true), asks({ 'tls.enable': 'true' }, 'old', false)], [false, true]);
  assert.deepEqual([asks(enforcing, 'old', true), asks(enforcing, 'old', false)], [true, false]);
  assert.deepEqual(
    [asks(enforcing, 'new', false), asks({ ...enforcing, 'tls.enable': 'false' }, 'new', true)],
    [true, false],
  );
});

test('tls.config.file overrides system properties, except for the server mode', () => {
  const file = at('tls.properties');
  writeFileSync(file, 'tls.server.mode=disabled\ntls.test.mode.enable=false\ntls.server.keyPath=/of/the/file\n');
  const options = javaProperties({
    JAVA_OPT: '-Xmx1g -Dtls.server.mode=permissive -Dtls.server.keyPath=/of/the/process',
    JAVA_OPT_EXT: `-Dtls.server.mode=enforcing -Dtls.config.file=${file}`,
  });
  const { mode, testMode, server } = readTlsSettings(options, 'new');
  assert.deepEqual([mode, testMode, server.keyPath], ['enforcing', false, '/of/the/file']);
});
