import { RequestCode } from '../remoting/codes.ts';
import type { ExtFields, RemotingClient } from '../remoting/types.ts';
import { callTimeoutMs, parseJsonBody } from './call.ts';
import { expectSuccess } from './refused.ts';

/** An ACL 2.0 user. Omitted fields keep their current value, or get the default for a new user. */
export interface UserInfo {
  readonly username: string;
  readonly password?: string | null;
  readonly userType?: string | null;
  readonly userStatus?: string | null;
}

export interface AclEntry {
  /** The resource to which the entry applies, for example `Topic:orders`, `Group:b*` or `*`. */
  readonly resource: string;
  readonly actions: readonly string[];
  readonly sourceIps?: readonly string[] | null;
  readonly decision: string;
}

export interface AclInfo {
  /** The user to whom the ACL applies, in the form `User:<name>`. */
  readonly subject: string;
  readonly policies?: readonly { readonly policyType?: string; readonly entries?: readonly AclEntry[] }[];
}

/**
 * Manages the users and ACLs of one broker; changes are not replicated to other brokers. All methods throw
 * `RefusedError`.
 */
export interface UserCalls {
  createUser(address: string, user: UserInfo): Promise<void>;
  updateUser(address: string, user: UserInfo): Promise<void>;
  deleteUser(address: string, username: string): Promise<void>;
  /** Returns null if the user does not exist. */
  user(address: string, username: string): Promise<UserInfo | null>;
  /**
   * Lists a broker's users.
   * @param filter a substring that the user names must contain
   */
  users(address: string, filter?: string | null): Promise<readonly UserInfo[]>;
  /** `createAcl` and `updateAcl` both merge into the existing rules, replacing any entry for the same resource. */
  createAcl(address: string, acl: AclInfo): Promise<void>;
  updateAcl(address: string, acl: AclInfo): Promise<void>;
  /** Deletes all rules of the subject, or only the entry for `resource`. */
  deleteAcl(address: string, subject: string, resource?: string | null): Promise<void>;
  acl(address: string, subject: string): Promise<AclInfo | null>;
  acls(address: string, subjectFilter?: string | null, resourceFilter?: string | null): Promise<readonly AclInfo[]>;
}

export function createUserCalls(remoting: RemotingClient): UserCalls {
  const ask = async (
    address: string,
    code: number,
    fields: Readonly<Record<string, string | null | undefined>>,
    body?: UserInfo | AclInfo,
  ): Promise<unknown> => {
    const extFields = Object.fromEntries(Object.entries(fields).filter(([, value]) => value)) as ExtFields;
    const request = { code, extFields, body: body === undefined ? null : Buffer.from(JSON.stringify(body)) };
    return parseJsonBody(expectSuccess(address, code, await remoting.invoke(address, request, callTimeoutMs)).body);
  };
  const tell = async (...args: Parameters<typeof ask>) => void (await ask(...args));
  return {
    createUser: (address, user) => tell(address, RequestCode.AUTH_CREATE_USER, { username: user.username }, user),
    updateUser: (address, user) => tell(address, RequestCode.AUTH_UPDATE_USER, { username: user.username }, user),
    deleteUser: (address, username) => tell(address, RequestCode.AUTH_DELETE_USER, { username }),
    user: async (address, username) => (await ask(address, RequestCode.AUTH_GET_USER, { username })) as UserInfo | null,
    users: async (address, filter) =>
      ((await ask(address, RequestCode.AUTH_LIST_USER, { filter })) ?? []) as UserInfo[],
    createAcl: (address, acl) => tell(address, RequestCode.AUTH_CREATE_ACL, { subject: acl.subject }, acl),
    updateAcl: (address, acl) => tell(address, RequestCode.AUTH_UPDATE_ACL, { subject: acl.subject }, acl),
    deleteAcl: (address, subject, resource) => tell(address, RequestCode.AUTH_DELETE_ACL, { subject, resource }),
    acl: async (address, subject) => (await ask(address, RequestCode.AUTH_GET_ACL, { subject })) as AclInfo | null,
    acls: async (address, subjectFilter, resourceFilter) =>
      ((await ask(address, RequestCode.AUTH_LIST_ACL, { subjectFilter, resourceFilter })) ?? []) as AclInfo[],
  };
}
