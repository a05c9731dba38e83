import type { Command, HeaderInit, HeaderOf, HeaderSchema } from '../remoting/header.ts';
import { decodeHeader, defineCommand, encodeHeader } from '../remoting/header.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { RemotingClient, RequestInit } from '../remoting/types.ts';
import { expectSuccess } from './refused.ts';

/** The timeout of one call, as in `DefaultMQAdminExt`. */
export const callTimeoutMs = 5000;

export interface CallResponse<R extends HeaderSchema> {
  readonly header: HeaderOf<R>;
  readonly body: Buffer | null;
}

export function bareCommand(code: number): Command<HeaderSchema, HeaderSchema> {
  return defineCommand({ code, request: {}, response: {} });
}

export function requestOf<Q extends HeaderSchema, R extends HeaderSchema>(
  command: Command<Q, R>,
  header: HeaderInit<Q>,
  body: Uint8Array | null = null,
): RequestInit {
  return { code: command.code, extFields: encodeHeader(command.request, header), body };
}

/** Sends one request. Throws `RefusedError` for any response but success, and the errors of `RemotingClient.invoke`. */
export async function call<Q extends HeaderSchema, R extends HeaderSchema>(
  remoting: RemotingClient,
  address: string,
  command: Command<Q, R>,
  header: HeaderInit<Q>,
  body: Uint8Array | null = null,
): Promise<CallResponse<R>> {
  const answer = await remoting.invoke(address, requestOf(command, header, body), callTimeoutMs);
  expectSuccess(address, command.code, answer);
  return { header: decodeHeader(command.response, answer.extFields), body: answer.body };
}

/** Parses a body as fastjson, or returns null if there is none. Throws BODY_MALFORMED. */
export function jsonBody(body: Buffer | null): unknown {
  return body === null ? null : parseFastjson(body.toString('utf8'));
}
