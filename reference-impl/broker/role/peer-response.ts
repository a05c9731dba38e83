import { ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';

export const peerTimeoutMs = 3000;

export function deniesAccess({ code, remark }: RemotingCommand): boolean {
  // ACL 1.0 has no response code of its own.
  return code === ResponseCode.NO_PERMISSION || (remark?.includes('AclException') ?? false);
}

/** Returns the body of another server's response. Throws if that is an error. */
export function bodyOf(response: RemotingCommand, address: string): Buffer {
  const { code, remark, body } = response;
  if (code === ResponseCode.SUCCESS && body !== null) return body;
  if (deniesAccess(response))
    throw new Error(
      `${address} denies access (${remark}): set innerClientAuthenticationCredentials to an administrator's account there`,
    );
  throw new Error(`${address} responded with ${code}: ${remark}`);
}
