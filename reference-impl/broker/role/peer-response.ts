import { ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';

export const peerTimeoutMs = 3000;

export function isAccessDenied({ code, remark }: RemotingCommand): boolean {
  // ACL 1.0 has no dedicated response code, so its refusals are recognized by the remark.
  return code === ResponseCode.NO_PERMISSION || (remark?.includes('AclException') ?? false);
}

/** Returns the body of another server's response. Throws if the response reports an error or has no body. */
export function requireResponseBody(response: RemotingCommand, address: string): Buffer {
  const { code, remark, body } = response;
  if (code === ResponseCode.SUCCESS && body !== null) return body;
  if (isAccessDenied(response))
    throw new Error(
      `${address} denies access (${remark}): set innerClientAuthenticationCredentials to an administrator's account there`,
    );
  throw new Error(`${address} responded with ${code}: ${remark}`);
}
