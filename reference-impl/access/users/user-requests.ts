// Handlers for the ACL 2.0 requests that manage users:
// - AUTH_CREATE_USER (3001) and AUTH_UPDATE_USER (3002) have the ext field `username` and a UserInfo body.
// - AUTH_DELETE_USER (3003) has the ext field `username`. It also succeeds if there is no such user.
// - AUTH_GET_USER (3004) has the ext field `username`.\n- AUTH_LIST_USER (3005) has the ext field `filter`, which
//   matches a substring of the names.
// The response to a get or list request has no body if no user was found.
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import { readUserInfo, toUserInfoBody } from './account-bodies.ts';
import { AccountRefusal, catchingRefusals, successResponse } from './account-refusal.ts';
import type { AccountTables } from './account-tables.ts';
import type { User } from './user.ts';

const blankUsername: ResponseInit = { code: ResponseCode.INVALID_PARAMETER, remark: 'The username is blank' };
const blankName = 'username can not be blank';
const onlySuper = 'The super user can only be update by super user';

/**
 * Returns the handlers for the user requests, by request code.
 * @param isSuper whether the sender of a request has the privileges of a Super user
 */
export function userRequestHandlers(
  tables: AccountTables,
  isSuper: (request: RemotingCommand) => boolean,
): Readonly<Record<number, RequestHandler>> {
  const create = ({ username = '' }: ExtFields, request: RemotingCommand): ResponseInit => {
    if (username === '') return blankUsername;
    const given = readUserInfo(request.body);
    if (given.userType === 'Super' && !isSuper(request)) {
      return { code: ResponseCode.SYSTEM_ERROR, remark: 'The super user can only be create by super user' };
    }
    createUser(tables, { username, ...given });
    return successResponse;
  };

  const update = ({ username = '' }: ExtFields, request: RemotingCommand): ResponseInit => {
    if (username === '') return blankUsername;
    const given = readUserInfo(request.body);
    if (given.userType === 'Super' && !isSuper(request)) return { code: ResponseCode.SYSTEM_ERROR, remark: onlySuper };
    if (username.trim() === '') throw new AccountRefusal(blankName);
    const user = tables.user(username);
    if (user === undefined) throw new AccountRefusal('The user is not exist');
    if (user.userType === 'Super' && !isSuper(request)) throw new AccountRefusal(onlySuper);
    tables.putUser({ ...user, ...given });
    return successResponse;
  };

  const remove = ({ username = '' }: ExtFields, request: RemotingCommand): ResponseInit => {
    if (username.trim() === '') throw new AccountRefusal(blankName);
    if (tables.user(username)?.userType === 'Super' && !isSuper(request)) throw new AccountRefusal(onlySuper);
    tables.deleteUser(username);
    return successResponse;
  };

  const get = ({ username = '' }: ExtFields): ResponseInit => {
    if (username.trim() === '') return blankUsername;
    const user = tables.user(username);
    return user === undefined
      ? successResponse
      : { ...successResponse, body: Buffer.from(writeFastjson(toUserInfoBody(user))) };
  };

  const list = ({ filter = '' }: ExtFields): ResponseInit => {
    const users = tables.users().filter(({ username }) => filter.trim() === '' || username.includes(filter));
    return users.length === 0
      ? successResponse
      : { ...successResponse, body: Buffer.from(writeFastjson(users.map(toUserInfoBody))) };
  };

  return {
    [RequestCode.AUTH_CREATE_USER]: catchingRefusals(create),
    [RequestCode.AUTH_UPDATE_USER]: catchingRefusals(update),
    [RequestCode.AUTH_DELETE_USER]: catchingRefusals(remove),
    [RequestCode.AUTH_GET_USER]: catchingRefusals(get),
    [RequestCode.AUTH_LIST_USER]: catchingRefusals(list),
  };
}

/**
 * Adds a user, who is Normal and enabled by default. Throws `AccountRefusal` if the name or password is blank, or the
 * user already exists.
 */
export function createUser(tables: AccountTables, given: Partial<User> & Pick<User, 'username'>): void {
  const { username, password = '' } = given;
  if (username.trim() === '') throw new AccountRefusal(blankName);
  if (password.trim() === '') throw new AccountRefusal('password can not be blank');
  if (tables.user(username) !== undefined) throw new AccountRefusal('The user is existed');
  tables.putUser({ userType: 'Normal', userStatus: 'enable', ...given, password });
}
