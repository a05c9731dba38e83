import type { CommandDefinition, HeaderInit, DecodedHeader, HeaderSchema } from '../remoting/header.ts';
import { decodeHeader, defineCommand, encodeHeader } from '../remoting/header.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { RemotingClient, RequestInit } from '../remoting/types.ts';
import { expectSuccess } from './refused.ts';

/** The timeout of one call, as in `DefaultMQAdminExt`. */
export const callTimeoutMs = 5000;

export interface CallResponse<R extends HeaderSchema> {
  readonly header: DecodedHeader<R>;
  readonly body: Buffer | null;
}

export function commandWithoutFields(code: number): CommandDefinition<HeaderSchema, HeaderSchema> {
  return defineCommand({ code, request: {}, response: {} });
}

export function buildRequest<Q extends HeaderSchema, R extends HeaderSchema>(
  command: CommandDefinition<Q, R>,
  header: HeaderInit<Q>,
  body: Uint8Array | null = null,
): RequestInit {
  return { code: command.code, extFields: encodeHeader(command.request, header), body };
}

/** Sends one request. Throws `RefusedError` for any response but success, and the errors of `RemotingClient.invoke`. */
export async function callCommand<Q extends HeaderSchema, R extends HeaderSchema>(
  remoting: RemotingClient,
  address: string,
  command: CommandDefinition<Q, R>,
  header: HeaderInit<Q>,
  body: Uint8Array | null = null,
): Promise<CallResponse<R>> {
  const answer = await remoting.invoke(address, buildRequest(command, header, body), callTimeoutMs);
  expectSuccess(address, command.code, answer);
  return { header: decodeHeader(command.response, answer.extFields), body: answer.body };
}

/** Parses a body as fastjson, or returns null if there is none. Throws BODY_MALFORMED. */
export function parseJsonBody(body: Buffer | null): unknown {
  return body === null ? null : parseFastjson(body.toString('utf8'));
}
