import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { parseAddress } from '../../../reference-impl/base/address.ts';

/**
 * The delay between delivering a held request and closing its connection. A server that sees the close together with
 * the request may consider the sender dead, and reject the request for that reason.
 */
const closeDelayMs = 300;

/**
 * One connection whose bytes and close arrive in order, but after those of newer connections, as when TCP retransmits
 * late.
 */
export interface LateConnection {
  /** True once a connection has carried the chosen request. All of its data from that request on is being held back. */
  readonly isHeld: boolean;
  /** Delivers the held data, and stops holding data back. */
  deliver(): void;
}

export interface HoldingRelay extends LateConnection {
  readonly listen: string;
  close(): void;
}

/**
 * Forwards connections to `upstream`, and holds the first one that carries a request with this code in a JSON header.
 * Toxiproxy cannot single out a connection, so this relay runs in the lab's process.
 */
export async function openHoldingRelay(upstream: string, requestCode: number): Promise<HoldingRelay> {
  const mark = `"code":${requestCode},`;
  const sockets = new Set<Socket>();
  const held: (() => void)[] = [];
  let late: Socket | 'AWAITED' | 'DELIVERED' = 'AWAITED';
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ ...parseAddress(upstream), noDelay: true });
    const pass = (act: () => void) => (late === client ? void held.push(act) : act());
    let tail = '';
    client.on('data', (chunk: Buffer) => {
      if (late === 'AWAITED') {
        const text = tail + chunk.toString('latin1');
        if (text.includes(mark)) late = client;
        tail = text.slice(-mark.length);
      }
      pass(() => server.write(chunk));
    });
    client.on('close', () => {
      if (late === client) held.push(() => setTimeout(() => server.end(), closeDelayMs).unref());
      else server.end();
    });
    server.on('data', (chunk) => client.writable && client.write(chunk));
    server.on('close', () => client.end());
    for (const socket of [client, server]) {
      sockets.add(socket);
      // A close event follows each error.
      socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
    }
  });
  await once(relay.listen(0, '127.0.0.1').unref(), 'listening');
  return {
    listen: `127.0.0.1:${(relay.address() as AddressInfo).port}`,
    get isHeld() {
      return held.length > 0;
    },
    deliver() {
      late = 'DELIVERED';
      for (const act of held.splice(0)) act();
    },
    close() {
      relay.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
