import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { JavaProperties } from '../../../reference-impl/base/java-options.ts';
import type { ClientTls } from '../../../reference-impl/remoting/types.ts';
import { createClientTls } from '../../../reference-impl/tls/client-tls.ts';
import { usesTlsAsClient, readTlsSettings, type TlsSettings } from '../../../reference-impl/tls/settings.ts';
import { createCertificate } from '../../../reference-impl/tls/x509.ts';
import { propertiesText } from '../../base/text/properties-text.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { certificateFaults } from '../../model/deployment/auxiliary-files/certificates.ts';
import { secretFileOptions } from './home-files.ts';

export interface TlsOfProcesses<P> {
  /** Null if the lab's clients do not use TLS. */
  readonly client: ClientTls | null;
  /** Returns the `-D` options of a process, or an empty list if it has no TLS settings. */
  readonly optionsOf: (process: P) => readonly string[];
  /** Why the user's certificates cannot be used on this machine, or null if they are used. */
  readonly unusable: string | null;
}

/**
 * Prepares TLS for processes from their `tls.` options. If any certificate is missing or unusable, all are replaced by
 * generated ones with a new CA. Throws `CONFIG_FILE_UNREADABLE`.
 * @param folder receives the certificates and settings files
 */
export function prepareTls<P>(given: ReadonlyMap<P, JavaProperties>, folder: string): TlsOfProcesses<P> {
  const settings = new Map([...given].map(([process, options]) => [process, readTlsSettings(options, 'new')]));
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const [unusable = null] = [...settings.values()].flatMap(certificateProblems);
  const labCertificates = unusable === null ? null : generateLabCertificates(folder);
  const options = new Map<P, string[]>();
  for (const [process, tlsSettings] of settings) {
    const file = path.join(folder, `${options.size}.properties`);
    writeFileSync(file, propertiesText(propertiesOf(tlsSettings, labCertificates)), secretFileOptions);
    const enable = tlsSettings.enable === null ? [] : [`-Dtls.enable=${tlsSettings.enable}`];
    options.set(process, [`-Dtls.server.mode=${tlsSettings.mode}`, ...enable, `-Dtls.config.file=${file}`]);
  }
  const asks = [...settings.values()].some(
    (tlsSettings) => tlsSettings.mode === 'enforcing' || usesTlsAsClient(tlsSettings, true),
  );
  const ofClients = readTlsSettings(new Map([['tls.config.file', path.join(folder, '0.properties')]]), 'new');
  return {
    client: asks ? createClientTls(ofClients) : null,
    optionsOf: (process) => options.get(process) ?? [],
    unusable,
  };
}

function certificateProblems(settings: TlsSettings): string[] {
  if (settings.testMode) return [];
  const files = [settings.server, settings.client].flatMap((side) => [side.keyPath, side.certPath, side.trustCertPath]);
  const missing = files
    .filter((file) => file !== '' && !existsSync(file))
    .map((file) => `${file} is not on this machine`);
  if (missing.length > 0) return missing;
  const faults = certificateFaults(settings, (file) => readFileSync(file, 'latin1'));
  return faults.map(({ file, why }) => `${file} ${why}`);
}

type Side = 'server' | 'client';
type Certificates = Readonly<Record<Side, Settings>>;

function generateLabCertificates(folder: string): Certificates {
  const authority = createCertificate('Switchlab rehearsal');
  const write = (name: string, text: string) => {
    const file = path.join(folder, name);
    writeFileSync(file, text, secretFileOptions);
    return file;
  };
  const trustCertPath = write('authority.pem', authority.certPem);
  const sideOf = (side: Side): Settings => {
    const { keyPem, certPem } = createCertificate(side, authority);
    return { keyPath: write(`${side}.key`, keyPem), certPath: write(`${side}.pem`, certPem), trustCertPath };
  };
  return { server: sideOf('server'), client: sideOf('client') };
}

/**
 * Converts TLS settings to Java properties. If the lab generated certificates, their paths replace only those paths
 * that the user's settings specify.
 */
function propertiesOf({ testMode, server, client }: TlsSettings, labCertificates: Certificates | null): Settings {
  const side = (name: Side, { keyPath, keyPassword, certPath, trustCertPath }: TlsSettings[Side]) => {
    const given = { keyPath, certPath, trustCertPath, ...(labCertificates === null ? { keyPassword } : {}) };
    const named = Object.entries(given).filter(([, value]) => value !== '');
    return Object.fromEntries(
      named.map(([key, value]) => [`tls.${name}.${key}`, labCertificates?.[name][key] ?? value]),
    );
  };
  return {
    'tls.test.mode.enable': testMode,
    'tls.server.need.client.auth': server.needClientAuth,
    'tls.server.authClient': server.authClient,
    ...side('server', server),
    'tls.client.authServer': client.authServer,
    ...side('client', client),
  };
}
