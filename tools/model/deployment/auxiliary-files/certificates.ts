import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { TlsSettings } from '../../../../reference-impl/tls/settings.ts';

export interface CertificateFault {
  /** The setting that names the file. */
  readonly key: string;
  readonly file: string;
  /** The problem, worded to follow the file name in a sentence, such as `expired on 2024-01-01`. */
  readonly why: string;
}

/**
 * Checks the server and client certificates and private keys that the TLS settings name, and returns their problems.
 * @param read returns a file's text, or null if the file is not on this machine, in which case it is not checked
 */
export function certificateFaults(
  { testMode, server, client }: TlsSettings,
  read: (file: string) => string | null,
): CertificateFault[] {
  if (testMode) return [];
  const textOf = (file: string) => (file === '' ? null : read(file));
  const sides = [
    { side: 'server', settings: server, trust: client.authServer ? client.trustCertPath : '' },
    { side: 'client', settings: client, trust: server.authClient ? server.trustCertPath : '' },
  ];
  return sides.flatMap(({ side, settings, trust }) => {
    const text = textOf(settings.certPath);
    if (text === null) return [];
    const chain = certificatesIn(text);
    const why = faultOf(chain, textOf(trust), trust);
    if (why !== null) return [{ key: `tls.${side}.certPath`, file: settings.certPath, why }];
    const key = settings.keyPassword === '' ? textOf(settings.keyPath) : null;
    if (key === null || isKeyOf(key, chain[0]!)) return [];
    return [{ key: `tls.${side}.keyPath`, file: settings.keyPath, why: `is not the key of ${settings.certPath}` }];
  });
}

function faultOf(chain: readonly X509Certificate[], trust: string | null, trustPath: string): string | null {
  const [leaf] = chain;
  if (leaf === undefined) return 'contains no PEM certificate';
  const [from, to] = [leaf.validFrom, leaf.validTo].map((text) => new Date(text));
  if (to!.getTime() < Date.now()) return `expired on ${dayOf(to!)}`;
  if (from!.getTime() > Date.now()) return `is not valid before ${dayOf(from!)}`;
  if (trust === null) return null;
  const authorities = certificatesIn(trust);
  const isTrusted = chain.some((certificate) =>
    authorities.some((by) => certificate.fingerprint256 === by.fingerprint256 || certificate.verify(by.publicKey)),
  );
  return isTrusted ? null : `is not signed by ${trustPath}`;
}

const dayOf = (date: Date) => date.toISOString().slice(0, 10);

function certificatesIn(text: string): X509Certificate[] {
  const found = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return found.flatMap((pem) => {
    try {
      return [new X509Certificate(pem)];
    } catch {
      return []; // Skip a truncated or malformed certificate.
    }
  });
}

function isKeyOf(pem: string, certificate: X509Certificate): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey(pem));
  } catch {
    return false;
  }
}
