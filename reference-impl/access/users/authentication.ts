import type { Clock } from '../../base/clock.ts';
import type { Release } from '../../base/release.ts';
import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import type { AccessDependencies } from '../access-control.ts';
import { isSignedWith } from '../signature-check.ts';
import type { AccountTables } from './account-tables.ts';
import { ExpiringCache } from './expiring-cache.ts';
import { configuredClass } from './settings.ts';
import type { User } from './user.ts';

interface AuthenticationResult {
  readonly user: User | undefined;
  readonly refusal: string | null;
}

/** Verifies that requests are signed by the user they name. */
export class Authentication {
  readonly #release: Release;
  readonly #clock: Clock;
  readonly #tables: AccountTables;
  /** Caches the result per connection and user. Null if every request is verified. */
  readonly #resultCache: ExpiringCache<AuthenticationResult> | null = null;

  constructor({ release, clock, config: settings }: AccessDependencies, tables: AccountTables) {
    const config = settings();
    this.#release = release;
    this.#clock = clock;
    this.#tables = tables;
    if (configuredClass(config, 'authenticationStrategy') === 'StatefulAuthenticationStrategy') {
      const { statefulAuthenticationCacheExpiredSecond: seconds, statefulAuthenticationCacheMaxNum: max } = config;
      this.#resultCache = new ExpiringCache(seconds * 1000, max);
    }
  }

  /** Returns why the request is refused, or null if an enabled user signed it. */
  refusal(request: RemotingCommand, connection: Connection): string | null {
    const username = request.extFields?.AccessKey;
    if (!username) return 'username cannot be null.';
    const user = this.#tables.user(username);
    if (this.#resultCache === null) return this.#check(request, username, user);
    const key = `${connection.id}#${username}`;
    const nowMs = this.#clock.nowMs();
    const outcome = this.#resultCache.get(key, nowMs);
    // A changed password or status invalidates the cached result.
    if (outcome !== undefined && outcome.user === user) return outcome.refusal;
    const refusal = this.#check(request, username, user);
    this.#resultCache.set(key, { user, refusal }, nowMs);
    return refusal;
  }

  /** Returns the user who signed this request, bypassing the cache, or undefined. */
  signer(request: RemotingCommand): User | undefined {
    const username = request.extFields?.AccessKey ?? '';
    const user = this.#tables.user(username);
    return this.#check(request, username, user) === null ? user : undefined;
  }

  #check(request: RemotingCommand, username: string, user: User | undefined): string | null {
    if (user === undefined) return `User:${username} is not found.`;
    if (user.userStatus === 'disable') return `User:${username} is disabled.`;
    return isSignedWith(user.password, request, this.#release) ? null : 'check signature failed.';
  }
}
