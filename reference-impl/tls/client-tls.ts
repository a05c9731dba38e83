import { once } from 'node:events';
import type { ConnectionOptions } from 'node:tls';
import type { ClientTls } from '../remoting/types.ts';
import { nodeTls } from './node-tls.ts';
import { readPemFiles } from './pem-files.ts';
import type { TlsSettings } from './settings.ts';

/**
 * TLS of a client: the files are read for each connection, so that a renewed certificate counts at once. The name in a server's
 * certificate is not compared with its address. Source: `NettyRemotingClient` and `TlsHelper`, 4.9.7 and 5.3.3.
 */
export function clientTls({ testMode, client }: TlsSettings): ClientTls {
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
