/** Loaded on first use: it takes a tenth of a server's start, and most servers never see a TLS connection. */
export function nodeTls() {
  return process.getBuiltinModule('node:tls');
}
