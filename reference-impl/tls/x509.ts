import type { KeyObject } from 'node:crypto';
import { nodeCrypto } from '../base/node-crypto.ts';

export interface Certificate {
  readonly name: string;
  readonly key: KeyObject;
  readonly keyPem: string;
  readonly certPem: string;
}

const dayMs = 86_400_000;
const validDays = 3650;

/**
 * Creates an X.509 v3 certificate (ECDSA with P-256), signed by `authority` or self-signed. A self-signed certificate
 * can act as a CA.
 */
export function createCertificate(name: string, authority: Certificate | null = null): Certificate {
  const { privateKey: key, publicKey } = nodeCrypto().generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const now = Date.now();
  const toBeSigned = sequence(
    tagged(0xa0, integer(Buffer.from([2]))),
    integer(Buffer.concat([Buffer.from([1]), nodeCrypto().randomBytes(15)])),
    ecdsaWithSha256,
    commonName(authority?.name ?? name),
    sequence(time(now - dayMs), time(now + validDays * dayMs)),
    commonName(name),
    publicKey.export({ type: 'spki', format: 'der' }),
    ...(authority === null ? [tagged(0xa3, sequence(mayBeAuthority))] : []),
  );
  const signature = nodeCrypto().sign('sha256', toBeSigned, authority?.key ?? key);
  const der = sequence(toBeSigned, ecdsaWithSha256, bits(signature));
  const lines = der.toString('base64').replaceAll(/.{64}(?=.)/g, '$&\n');
  return {
    name,
    key,
    keyPem: key.export({ type: 'pkcs8', format: 'pem' }),
    certPem: `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`,
  };
}

// Encodes a DER element: tag, length and content.

function tagged(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const header =
    length < 0x80 ? [tag, length] : length < 0x100 ? [tag, 0x81, length] : [tag, 0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from(header), content]);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return tagged(0x30, ...parts);
}

function integer(bytes: Buffer): Buffer {
  return tagged(0x02, bytes);
}

/** Encodes a DER BIT STRING with no unused bits. */
function bits(bytes: Buffer): Buffer {
  return tagged(0x03, Buffer.from([0]), bytes);
}

/** Encodes a DER UTCTime such as `361219080000Z`, which can represent years up to 2049. */
function time(atMs: number): Buffer {
  const text = new Date(atMs)
    .toISOString()
    .slice(2)
    .replaceAll(/[-:T]|\.\d+/g, '');
  return tagged(0x17, Buffer.from(text));
}

function identifier(hex: string): Buffer {
  return tagged(0x06, Buffer.from(hex, 'hex'));
}

function commonName(name: string): Buffer {
  return sequence(tagged(0x31, sequence(identifier('550403'), tagged(0x0c, Buffer.from(name)))));
}

/** The algorithm identifier with OID 1.2.840.10045.4.3.2. */
const ecdsaWithSha256 = sequence(identifier('2a8648ce3d040302'));

/** The critical basicConstraints extension with CA = true. */
const mayBeAuthority = sequence(
  identifier('551d13'),
  tagged(0x01, Buffer.from([0xff])),
  tagged(0x04, sequence(tagged(0x01, Buffer.from([0xff])))),
);
