import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTlsSettings } from '../../../../reference-impl/tls/settings.ts';
import { createCertificate } from '../../../../reference-impl/tls/x509.ts';
import { certificateFaults } from './certificates.ts';

const authority = createCertificate('authority');
const server = createCertificate('server', authority);
const client = createCertificate('client', authority);
const files = {
  'ca.pem': authority.certPem,
  'server.pem': server.certPem,
  'server.key': server.keyPem,
  'client.pem': client.certPem,
  'client.key': client.keyPem,
};

function faults(changed: Readonly<Record<string, string>> = {}): string[] {
  const sides = ['server', 'client'].flatMap((side) => [
    [`tls.${side}.keyPath`, `${side}.key`],
    [`tls.${side}.certPath`, `${side}.pem`],
    [`tls.${side}.trustCertPath`, 'ca.pem'],
  ]);
  const flags = ['tls.server.authClient', 'tls.client.authServer'].map((key) => [key, 'true']);
  const all = [['tls.config.file', ''], ['tls.test.mode.enable', 'false'], ...flags, ...sides];
  const settings = readTlsSettings(new Map(all as [string, string][]), 'new');
  const here: Readonly<Record<string, string>> = { ...files, ...changed };
  return certificateFaults(settings, (file) => here[file] ?? null).map(
    ({ key, file, why }) => `${key}: ${file} ${why}`,
  );
}

test('matching certificates have no faults, also as a chain', () => {
  assert.deepEqual(faults(), []);
  assert.deepEqual(faults({ 'server.pem': `${server.certPem}${authority.certPem}` }), []);
});

test('a mismatched key, an untrusted certificate and a truncated certificate are reported', () => {
  const stranger = createCertificate('stranger');
  assert.deepEqual(faults({ 'server.key': client.keyPem }), [
    'tls.server.keyPath: server.key is not the key of server.pem',
  ]);
  assert.deepEqual(faults({ 'client.pem': stranger.certPem }), [
    'tls.client.certPath: client.pem is not signed by ca.pem',
  ]);
  assert.deepEqual(faults({ 'server.pem': server.certPem.slice(0, 200) }), [
    'tls.server.certPath: server.pem contains no PEM certificate',
  ]);
});

test('an expired certificate is reported with its expiry date', (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 20 * 365 * 86_400_000 });
  assert.match(faults().join(), /server\.pem expired on \d{4}-\d\d-\d\d/);
});
