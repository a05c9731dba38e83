/** Loads `node:crypto` on first use, because a server without TLS or access control starts faster without it. */
export function nodeCrypto() {
  return process.getBuiltinModule('node:crypto');
}
