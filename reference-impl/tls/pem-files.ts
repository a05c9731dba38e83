import { readFileSync, statSync } from 'node:fs';
import type { SecureContextOptions } from 'node:tls';
import type { TlsFiles } from './settings.ts';

/** Reads the PEM files of a client or server into secure context options. Throws if a file cannot be read. */
export function readPemFiles({ keyPath, keyPassword, certPath, trustCertPath }: TlsFiles): SecureContextOptions {
  return {
    ...(keyPath === '' ? {} : { key: readFileSync(keyPath) }),
    ...(keyPassword === '' ? {} : { passphrase: keyPassword }),
    ...(certPath === '' ? {} : { cert: readFileSync(certPath) }),
    ...(trustCertPath === '' ? {} : { ca: readFileSync(trustCertPath) }),
  };
}

/** Returns a fingerprint of the files' metadata, which changes when any of them does. */
export function pemFilesFingerprint({ keyPath, certPath, trustCertPath }: TlsFiles): string {
  const stamps = [keyPath, certPath, trustCertPath].map((path) => {
    const stat = statSync(path, { throwIfNoEntry: false });
    return stat === undefined ? '' : `${stat.mtimeMs} ${stat.size} ${stat.ino}`;
  });
  return stamps.join();
}
