import { nodeCrypto } from '../base/node-crypto.ts';
import type { Release } from '../base/release.ts';
import { signature } from '../remoting/signing.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';

/** Clients up to this version (4.9.3) add a field to queries after signing them. */
const addsAfterSigningMax = 399;
const addedField = '_UNIQUE_KEY_QUERY';

export function isSignedWith(secretKey: string, request: RemotingCommand, release: Release): boolean {
  const { body, version } = request;
  const extFields = request.extFields ?? {};
  const given = extFields.Signature;
  if (given === undefined) return false;
  const leavesOut = addedField in extFields && (release === 'old' || version <= addsAfterSigningMax);
  const made = Buffer.from(signature(leavesOut ? without(extFields, addedField) : extFields, body, secretKey));
  const bytes = Buffer.from(given);
  return bytes.length === made.length && nodeCrypto().timingSafeEqual(bytes, made);
}

function without(extFields: ExtFields, name: string): ExtFields {
  const fields = { ...extFields };
  delete fields[name];
  return fields;
}
