import { existsSync, readFileSync } from 'node:fs';
import type { SecureContextOptions } from 'node:tls';
import { type Clock, systemClock } from '../base/clock.ts';
import { errorText, SwitchlabError } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import { nodeTls } from './node-tls.ts';
import { readPemFiles, pemFilesFingerprint } from './pem-files.ts';
import type { TlsSettings } from './settings.ts';
import { createCertificate } from './x509.ts';

/** Returns the server's current certificate and key. The same object is returned until they change. */
export type ServerCertificateProvider = () => SecureContextOptions;

/** Minimum interval between checks for changed files, as in Apache RocketMQ. */
const fileCheckIntervalMs = 500;

/** Returns a provider of a self-signed certificate, which is generated on first use. */
export function selfSignedCertificateProvider(): ServerCertificateProvider {
  let made: SecureContextOptions | null = null;
  return () => {
    if (made !== null) return made;
    const { keyPem: key, certPem: cert } = createCertificate('localhost');
    return (made = { key, cert });
  };
}

/**
 * Returns a function that provides the most recent valid certificate and key from the configured files. That function
 * throws TLS_ILLEGAL if the files have never been valid. TLS_ILLEGAL is also thrown at once if the settings would let
 * the server accept no client at all.
 */
export function fileCertificateProvider(
  settings: TlsSettings,
  log: Log,
  clock: Clock = systemClock,
): ServerCertificateProvider {
  const { mode, server: files } = settings;
  requireKey(settings);
  let lastValid: SecureContextOptions | null = null;
  let failure: SwitchlabError | null = null;
  let stamp = '';
  let lookedMs = -Infinity;
  const reloadIfChanged = () => {
    lookedMs = clock.nowMs();
    const now = pemFilesFingerprint(files);
    if (now === stamp) return;
    stamp = now;
    try {
      const read = readPemFiles(files);
      nodeTls().createSecureContext(read);
      lastValid = read;
    } catch (thrown) {
      failure = new SwitchlabError('TLS_ILLEGAL', `Certificate of the server: ${errorText(thrown)}.`, {
        cause: thrown,
      });
      log.error({ keyPath: files.keyPath, certPath: files.certPath }, failure.describe());
    }
  };
  const current = () => {
    if (Math.abs(clock.nowMs() - lookedMs) >= fileCheckIntervalMs) reloadIfChanged();
    if (lastValid === null) throw failure!;
    return lastValid;
  };
  reloadIfChanged();
  if (mode === 'enforcing') current();
  return current;
}

function requireKey({ release, server: { keyPath, certPath } }: TlsSettings): void {
  if (keyPath === '' || certPath === '') {
    const key = keyPath === '' ? 'tls.server.keyPath' : 'tls.server.certPath';
    throw new SwitchlabError('TLS_ILLEGAL', `${key} is missing, and tls.test.mode.enable=false.`);
  }
  if (release === 'old' && existsSync(keyPath) && readFileSync(keyPath, 'latin1').includes('BEGIN RSA PRIVATE KEY')) {
    const remedy = 'openssl pkcs8 -topk8 -nocrypt -in <key> -out <new key> converts it';
    throw new SwitchlabError('TLS_ILLEGAL', `${keyPath} is in PKCS#1, which 4.9 cannot read: ${remedy}.`);
  }
}
