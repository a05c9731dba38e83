import { join } from 'node:path';
import { SwitchlabError } from '../../base/errors.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RequestGuard, RemotingCommand, RequestHandler } from '../../remoting/types.ts';
import type { AccessControl, AccessDependencies } from '../access-control.ts';
import { AccountTables } from './account-tables.ts';
import { aclRequests } from './acl-requests.ts';
import { Authentication } from './authentication.ts';
import { Authorization } from './authorization.ts';
import { configuredClass, parseRequestCodes, initialUsers } from './settings.ts';
import { userRequests } from './user-requests.ts';

const notConfigured = 'The authenticationMetadataProvider is not configured';

/**
 * Opens ACL 2.0, which keeps users and ACLs in a database. The settings are read only once. Throws STORE_CORRUPT,
 * CONFIG_FILE_UNREADABLE for invalid credentials, and NOT_BUILT for unimplemented provider classes.
 */
export async function openUserAccess(dependencies: AccessDependencies): Promise<AccessControl> {
  const { disk, log } = dependencies;
  const config = dependencies.config();
  const users = initialUsers(config);
  if (configuredClass(config, 'authenticationMetadataProvider') === '') {
    if (isOn(config) && users.length > 0) throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${notConfigured}.`);
    if (isOn(config)) log.error({}, `${notConfigured}: every request is refused`);
    return withoutUsers(config);
  }
  const tables = new AccountTables(join(config.storePathRootDir, 'config'), disk);
  for (const user of users) if (tables.user(user.username) === undefined) tables.putUser(user);
  if (config.migrateAuthFromV1Enabled) {
    // The migration needs the YAML parser, which is too large to load at every start.
    const { migrateAccounts } = await import('./migrate.ts');
    migrateAccounts(tables, config.rocketmqHome, dependencies.release);
  }
  return new UserAccess(dependencies, tables);
}

function isOn({ authenticationEnabled, authorizationEnabled }: BrokerConfig): boolean {
  return authenticationEnabled || authorizationEnabled;
}

/** Without a metadata provider there are no users, so enabled access control refuses every request. */
function withoutUsers(config: BrokerConfig): AccessControl {
  const codes = Object.values(RequestCode).filter(
    (code) => code >= RequestCode.AUTH_CREATE_USER && code <= RequestCode.AUTH_LIST_ACL,
  );
  const answer = () => ({ code: ResponseCode.SYSTEM_ERROR, remark: notConfigured });
  return {
    guard: isOn(config) ? () => ({ code: ResponseCode.NO_PERMISSION, remark: notConfigured }) : null,
    handlers: Object.fromEntries(codes.map((code) => [code, answer])),
    start() {},
    stop() {},
    persist() {},
  };
}

class UserAccess implements AccessControl {
  readonly guard: RequestGuard;
  readonly handlers: Readonly<Record<number, RequestHandler>>;
  readonly #tables: AccountTables;
  readonly #config: BrokerConfig;
  readonly #authentication: Authentication;
  readonly #authorization: Authorization;
  /** Request codes exempt from authentication (`#unsigned`) and from authorization (`#unjudged`). */
  readonly #unsigned: ReadonlySet<number>;
  readonly #unjudged: ReadonlySet<number>;

  constructor(dependencies: AccessDependencies, tables: AccountTables) {
    const config = dependencies.config();
    this.#tables = tables;
    this.#config = config;
    this.#authentication = new Authentication(dependencies, tables);
    this.#authorization = new Authorization(dependencies, tables);
    this.#unsigned = parseRequestCodes(config.authenticationWhitelist);
    this.#unjudged = parseRequestCodes(config.authorizationWhitelist);
    this.guard = (request, connection) => {
      const remark = this.#refusal(request, connection);
      return remark === null ? null : { code: ResponseCode.NO_PERMISSION, remark };
    };
    const isSuper = (request: RemotingCommand) =>
      !isOn(config) || this.#authentication.signer(request)?.userType === 'Super';
    this.handlers = { ...userRequests(tables, isSuper), ...aclRequests(tables) };
  }

  start(): void {}

  stop(): void {}

  persist(): void {
    this.#tables.close();
  }

  /** A request that names a user is authenticated before authorization, even if signing is optional. */
  #refusal(request: RemotingCommand, connection: Connection): string | null {
    const { code, extFields } = request;
    const user = this.#tables.user(extFields?.AccessKey ?? '');
    const isUnsigned = this.#unsigned.has(code);
    const isJudged = this.#config.authorizationEnabled && !this.#unjudged.has(code);
    if ((this.#config.authenticationEnabled && !isUnsigned) || (isJudged && extFields?.AccessKey)) {
      const refusal = this.#authentication.refusal(request, connection);
      if (refusal !== null) return refusal;
    }
    return isJudged ? this.#authorization.refusal(request, connection, user, isUnsigned) : null;
  }
}
