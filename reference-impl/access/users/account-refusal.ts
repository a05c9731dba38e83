import { ResponseCode } from '../../remoting/codes.ts';
import type { ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';

/** The error that a handler throws to refuse a user or ACL request. Its message becomes the remark of the response. */
export class AccountRefusal extends Error {}

export const successResponse: ResponseInit = { code: ResponseCode.SUCCESS };

/** Wraps a handler so that a thrown `AccountRefusal` becomes a NO_PERMISSION response. */
export function catchingRefusals(
  handler: (extFields: ExtFields, request: RemotingCommand) => ResponseInit,
): RequestHandler {
  return (request) => {
    try {
      return handler(request.extFields ?? {}, request);
    } catch (thrown) {
      if (!(thrown instanceof AccountRefusal)) throw thrown;
      return { code: ResponseCode.NO_PERMISSION, remark: thrown.message };
    }
  };
}
