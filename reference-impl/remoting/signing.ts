import { nodeCrypto } from '../base/node-crypto.ts';
import type { Account, ExtFields } from './types.ts';

/**
 * Returns a request's fields with AccessKey, SecurityToken and Signature added. The signature covers all field values,
 * concatenated in UTF-16 order of their names, followed by the body. It does not cover code, opaque, version or flag.
 * Source: `AclClientRPCHook` and `AclUtils` in 4.9.7 and 5.3.3.
 */
export function signedFields(extFields: ExtFields | null, body: Uint8Array | null, account: Account): ExtFields {
  const fields: ExtFields = { ...extFields, AccessKey: account.accessKey };
  if (account.securityToken !== undefined) fields.SecurityToken = account.securityToken;
  return { ...fields, Signature: computeSignature(fields, body, account.secretKey) };
}

/** Computes the Base64 HMAC-SHA1 of `fields` (except Signature) and `body`. */
export function computeSignature(fields: ExtFields, body: Uint8Array | null, secretKey: string): string {
  const names = Object.keys(fields).filter((name) => name !== 'Signature');
  const text = names
    .sort()
    .map((name) => fields[name])
    .join('');
  const hmac = nodeCrypto().createHmac('sha1', secretKey).update(text, 'utf8');
  return (body === null ? hmac : hmac.update(body)).digest('base64');
}
