import { join } from 'node:path';
import { SwitchlabError } from '../../base/errors.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RequestGuard, RemotingCommand, RequestHandler } from '../../remoting/types.ts';
import type { AccessControl, AccessDependencies } from '../access-control.ts';
import { AccountTables } from './account-tables.ts';
import { aclRequestHandlers } from './acl-requests.ts';
import { Authentication } from './authentication.ts';
import { Authorization } from './authorization.ts';
import { configuredClass, parseRequestCodes, initialUsers } from './settings.ts';
import { userRequestHandlers } from './user-requests.ts';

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
    if (isAccessControlEnabled(config) && users.length > 0)
      throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${notConfigured}.`);
    if (isAccessControlEnabled(config)) log.error({}, `${notConfigured}: every request is refused`);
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

function isAccessControlEnabled({ authenticationEnabled, authorizationEnabled }: BrokerConfig): boolean {
  return authenticationEnabled || authorizationEnabled;
}

/**
 * Returns the access control of a broker that has no metadata provider, and therefore no users. If authentication or
 * authorization is enabled, it refuses every request.
 */
function withoutUsers(config: BrokerConfig): AccessControl {
  const codes = Object.values(RequestCode).filter(
    (code) => code >= RequestCode.AUTH_CREATE_USER && code <= RequestCode.AUTH_LIST_ACL,
  );
  const answer = () => ({ code: ResponseCode.SYSTEM_ERROR, remark: notConfigured });
  return {
    guard: isAccessControlEnabled(config) ? () => ({ code: ResponseCode.NO_PERMISSION, remark: notConfigured }) : null,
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
  /** The request codes that are exempt from authentication, and those that are exempt from authorization. */
  readonly #authenticationExemptCodes: ReadonlySet<number>;
  readonly #authorizationExemptCodes: ReadonlySet<number>;

  constructor(dependencies: AccessDependencies, tables: AccountTables) {
    const config = dependencies.config();
    this.#tables = tables;
    this.#config = config;
    this.#authentication = new Authentication(dependencies, tables);
    this.#authorization = new Authorization(dependencies, tables);
    this.#authenticationExemptCodes = parseRequestCodes(config.authenticationWhitelist);
    this.#authorizationExemptCodes = parseRequestCodes(config.authorizationWhitelist);
    this.guard = (request, connection) => {
      const remark = this.#refusal(request, connection);
      return remark === null ? null : { code: ResponseCode.NO_PERMISSION, remark };
    };
    const isSuper = (request: RemotingCommand) =>
      !isAccessControlEnabled(config) || this.#authentication.signer(request)?.userType === 'Super';
    this.handlers = { ...userRequestHandlers(tables, isSuper), ...aclRequestHandlers(tables) };
  }

  start(): void {}

  stop(): void {}

  persist(): void {
    this.#tables.close();
  }

  /**
   * Returns why a request is refused, or null. A request that names a user is authenticated before it is authorized,
   * even if signing is optional.
   */
  #refusal(request: RemotingCommand, connection: Connection): string | null {
    const { code, extFields } = request;
    const user = this.#tables.user(extFields?.AccessKey ?? '');
    const isUnsigned = this.#authenticationExemptCodes.has(code);
    const needsAuthorization = this.#config.authorizationEnabled && !this.#authorizationExemptCodes.has(code);
    if ((this.#config.authenticationEnabled && !isUnsigned) || (needsAuthorization && extFields?.AccessKey)) {
      const refusal = this.#authentication.refusal(request, connection);
      if (refusal !== null) return refusal;
    }
    return needsAuthorization ? this.#authorization.refusal(request, connection, user, isUnsigned) : null;
  }
}
