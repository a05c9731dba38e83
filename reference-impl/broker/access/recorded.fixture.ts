// golden/acl/*.json: requests to brokers with access control, and their responses, in order.
//   port        `fast` for the producers' port
//   source      the client's address, 127.0.0.1 by default
//   connection  requests with the same number share a connection
//   delayMs     the client's wait before the request
//   hex         the signed request frame
//   answer      the code, a refusal's remark unless it is a Java exception, and the body for user and ACL requests
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import type { TestContext } from 'node:test';
import { decodeFrame } from '../../remoting/frame.ts';
import { FrameSplitter } from '../../remoting/frame-splitter.ts';
import type { RemotingCommand } from '../../remoting/types.ts';

export interface RecordedAclExchange {
  readonly name: string;
  readonly port?: 'fast';
  readonly source?: string;
  readonly connection?: number;
  readonly delayMs?: number;
  readonly hex: string;
  readonly answer: { readonly code: number; readonly remark?: string; readonly body?: string };
}

export function readAclExchanges(name: string): RecordedAclExchange[] {
  return JSON.parse(
    readFileSync(new URL(`../../../golden/acl/${name}.json`, import.meta.url), 'utf8'),
  ) as RecordedAclExchange[];
}

/** Returns a function that sends a recorded frame to the broker and returns the response in the recording's format. */
export function replayer(
  t: TestContext,
  address: string,
): (recorded: RecordedAclExchange) => Promise<RecordedAclExchange['answer']> {
  const kept = new Map<number, Socket>();
  t.after(() => kept.forEach((socket) => socket.destroy()));
  const listenPort = Number(address.split(':')[1]);
  return async ({ port, source = '127.0.0.1', connection, hex, answer }) => {
    const former = connection === undefined ? undefined : kept.get(connection);
    const to = { host: '127.0.0.1', port: port === 'fast' ? listenPort - 2 : listenPort, localAddress: source };
    const socket = former ?? connect(to);
    socket.write(Buffer.from(hex, 'hex'));
    const { code, remark, body } = await answerOn(socket);
    if (connection === undefined) socket.destroy();
    else kept.set(connection, socket);
    return {
      code,
      ...(answer.remark !== undefined && { remark: remark ?? '' }),
      ...(answer.body !== undefined && { body: String(body) }),
    };
  };
}

async function answerOn(socket: Socket): Promise<RemotingCommand> {
  const frames = new FrameSplitter();
  for (;;) {
    const [chunk] = (await once(socket, 'data')) as [Buffer];
    frames.push(chunk);
    while (frames.next()) {
      const command = decodeFrame(frames);
      if ((command.flag & 1) === 1) return command;
    }
  }
}
