import type { Socket } from 'node:net';
import type { SecureContextOptions, Server, TLSSocket } from 'node:tls';
import type { Log } from '../base/log.ts';
import type { ServerTls } from '../remoting/types.ts';
import { fileCertificateProvider, selfSignedCertificateProvider } from './certificates.ts';
import { nodeTls } from './node-tls.ts';
import type { TlsSettings } from './settings.ts';

const handshakeMs = 10_000;

/**
 * Creates server-side TLS, or returns null if it is disabled. Changed certificate files apply to new connections only.
 * Throws TLS_ILLEGAL if the settings would let the server accept no client at all. Source: `NettyRemotingServer`,
 * `TlsHelper` and `FileWatchService` in 4.9.7 and 5.3.3.
 */
export function createServerTls(settings: TlsSettings, log: Log): ServerTls | null {
  const { mode, testMode, server: files } = settings;
  if (mode === 'disabled') return null;
  const certificate = testMode ? selfSignedCertificateProvider() : fileCertificateProvider(settings, log);
  // In test mode a client certificate is optional, but one that is presented must be trusted by the system.
  const needs = testMode ? 'optional' : files.needClientAuth;
  const checks = testMode || files.authClient;
  let used: SecureContextOptions | null = null;
  const waiting = new Map<string, (secured: TLSSocket) => void>();
  let started: Server | undefined;
  // Creates the TLS server that performs handshakes. It never listens on a port: it is handed the sockets whose first
  // byte starts a handshake.
  const start = (): Server => {
    const server = nodeTls().createServer({
      requestCert: needs !== 'none',
      rejectUnauthorized: needs === 'require' && checks,
      handshakeTimeout: handshakeMs,
    });
    server.on('secureConnection', (secured) => {
      const isKnown = secured.getPeerX509Certificate() !== undefined;
      if (needs === 'none' || secured.authorized || (isKnown ? !checks : needs === 'optional'))
        waiting.get(nameOf(secured))?.(secured);
      else secured.destroy();
    });
    server.on('tlsClientError', (error, secured) => {
      log.debug({ peer: nameOf(secured), error: error.message }, 'TLS handshake failed');
      secured.destroy();
    });
    return server;
  };
  return {
    servesPlain: mode === 'permissive',
    async secure(socket) {
      const server = (started ??= start());
      const now = certificate();
      if (now !== used) server.setSecureContext(now);
      used = now;
      const name = nameOf(socket);
      return new Promise<Socket>((resolve, reject) => {
        waiting.set(name, resolve);
        socket.once('close', () => reject(new Error('the TLS handshake failed')));
        server.emit('connection', socket);
      }).finally(() => waiting.delete(name));
    },
  };
}

function nameOf({ remoteAddress, remotePort, localPort }: Socket): string {
  return `${remoteAddress}:${remotePort} ${localPort}`;
}
