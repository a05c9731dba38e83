import type { Clock } from '../../base/clock.ts';
import { SwitchlabError } from '../../base/errors.ts';
import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import type { AccessDependencies } from '../access-control.ts';
import type { RequiredPermission } from '../required-permissions.ts';
import type { AccountTables } from './account-tables.ts';
import { findDecidingAclEntry } from './decide.ts';
import { ExpiringCache } from './expiring-cache.ts';
import { configuredClass } from './settings.ts';
import { remoteIpOf } from './source-addresses.ts';
import { requiredPermissionsOf, type PermissionContext } from './admin-permissions.ts';
import type { User } from './user.ts';

export class Authorization {
  readonly #clock: Clock;
  readonly #tables: AccountTables;
  readonly #permissionContext: PermissionContext;
  /** Caches refusals per connection until they expire, even if the ACL changes. Null if every request is checked. */
  readonly #refusalCache: ExpiringCache<string> | null = null;

  constructor({ clock, config: settings, topicAt }: AccessDependencies, tables: AccountTables) {
    const config = settings();
    this.#clock = clock;
    this.#tables = tables;
    this.#permissionContext = { clusterName: config.brokerClusterName, topicAt };
    if (configuredClass(config, 'authorizationStrategy') === 'StatefulAuthorizationStrategy') {
      const { statefulAuthorizationCacheExpiredSecond: seconds, statefulAuthorizationCacheMaxNum: max } = config;
      this.#refusalCache = new ExpiringCache(seconds * 1000, max);
    }
  }

  /**
   * Returns why a request is refused, or null if all its required permissions are granted.
   * @param user the signer, or undefined for an anonymous request
   * @param isUnsigned whether the request code is exempt from authentication
   */
  refusal(
    request: RemotingCommand,
    connection: Connection,
    user: User | undefined,
    isUnsigned: boolean,
  ): string | null {
    if (user?.userType === 'Super') return null;
    const all = this.#requiredPermissions(request);
    if (all === null) return 'parse authorization context error.';
    if (user === undefined)
      return all.length === 0 || (isUnsigned && isReadOnlyWithoutFields(request, all)) ? null : unauthorized;
    for (const asked of all) {
      const refusal = this.#refusalOf(user.username, asked, connection);
      if (refusal !== null) return refusal;
    }
    return null;
  }

  #requiredPermissions(request: RemotingCommand): readonly RequiredPermission[] | null {
    try {
      return requiredPermissionsOf(request, this.#permissionContext);
    } catch (thrown) {
      if (thrown instanceof SwitchlabError) return null;
      throw thrown;
    }
  }

  #refusalOf(username: string, asked: RequiredPermission, connection: Connection): string | null {
    const resource = `${asked.type}:${asked.name}`;
    const key = `${connection.id}#${username}#${resource}#${asked.actions.join()}`;
    const former = this.#refusalCache?.get(key, this.#clock.nowMs());
    if (former !== undefined) return former;
    const address = remoteIpOf(connection.remoteAddress);
    const entry = findDecidingAclEntry(this.#tables.acl(username), asked, {
      address,
      isForwarded: connection.isForwarded === true,
    });
    if (entry?.decision === 'Allow') return null;
    const reason = entry === undefined ? 'no matched policies.' : 'the decision is deny.';
    const refusal = `User:${username} has no permission to access ${resource} from ${address}, ${reason}`;
    this.#refusalCache?.set(key, refusal, this.#clock.nowMs());
    return refusal;
  }
}

const unauthorized = 'Authorization failed. Please verify your access rights and try again.';

/** Whether a request is read-only and has no fields, such as a health check. */
function isReadOnlyWithoutFields({ extFields }: RemotingCommand, asked: readonly RequiredPermission[]): boolean {
  const namesNothing = Object.keys(extFields ?? {}).length === 0;
  return namesNothing && asked.every(({ actions }) => actions.includes('Get'));
}
