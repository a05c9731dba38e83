/** Loads `node:tls` on first use. Loading takes a tenth of a server's startup time, and most servers never use TLS. */
export function nodeTls() {
  return process.getBuiltinModule('node:tls');
}
