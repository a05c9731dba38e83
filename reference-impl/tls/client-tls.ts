import { once } from 'node:events';
import type { ConnectionOptions } from 'node:tls';
import type { ClientTls } from '../remoting/types.ts';
import { nodeTls } from './node-tls.ts';
import { readPemFiles } from './pem-files.ts';
import type { TlsSettings } from './settings.ts';

/**
 * Creates client-side TLS. The files are read for each connection, so a renewed certificate takes effect immediately.
 * The server's host name is not verified. Source: `NettyRemotingClient` and `TlsHelper` in 4.9.7 and 5.3.3.
 */
export function createClientTls({ testMode, client }: TlsSettings): ClientTls {
  const options = (): ConnectionOptions =>
    testMode ? { rejectUnauthorized: false } : { ...readPemFiles(client), rejectUnauthorized: client.authServer };
  return {
    async secure(socket) {
      const secured = nodeTls().connect({ ...options(), socket, checkServerIdentity: () => undefined });
      await once(secured, 'secureConnect');
      return secured;
    },
  };
}
