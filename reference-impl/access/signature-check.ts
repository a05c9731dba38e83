import { nodeCrypto } from '../base/node-crypto.ts';
import type { Release } from '../base/release.ts';
import { computeSignature } from '../remoting/signing.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';

/**
 * The version number of 4.9.3. Clients up to this version add the field `_UNIQUE_KEY_QUERY` to a query after they have
 * signed it.
 */
const lastVersionWithUnsignedField = 399;
const unsignedField = '_UNIQUE_KEY_QUERY';

export function isSignedWith(secretKey: string, request: RemotingCommand, release: Release): boolean {
  const { body, version } = request;
  const extFields = request.extFields ?? {};
  const given = extFields.Signature;
  if (given === undefined) return false;
  const leavesOut = unsignedField in extFields && (release === 'old' || version <= lastVersionWithUnsignedField);
  const made = Buffer.from(
    computeSignature(leavesOut ? without(extFields, unsignedField) : extFields, body, secretKey),
  );
  const bytes = Buffer.from(given);
  return bytes.length === made.length && nodeCrypto().timingSafeEqual(bytes, made);
}

function without(extFields: ExtFields, name: string): ExtFields {
  const fields = { ...extFields };
  delete fields[name];
  return fields;
}
