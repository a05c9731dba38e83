import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import type { ClientTls } from '../../../reference-impl/remoting/types.ts';

/**
 * Adds a timeout to the TLS handshake. A frozen server accepts the connection but stalls the handshake, and the default
 * timeout is 10 s.
 */
export function withHandshakeTimeout(tls: ClientTls, handshakeMs: number): ClientTls {
  return {
    async secure(socket) {
      const late = new SwitchlabError('REMOTING_TIMEOUT', `The TLS handshake did not finish within ${handshakeMs} ms.`);
      const deadline = setTimeout(() => socket.destroy(late), handshakeMs);
      return await tls.secure(socket).finally(() => clearTimeout(deadline));
    },
  };
}
