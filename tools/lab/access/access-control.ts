import { gte } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import type { Role } from '../settings/role.ts';
import type { Target } from '../targets/target.ts';
import { initialUser, newAccount } from './account.ts';
import type { Account } from '../../../reference-impl/remoting/types.ts';

/** File contents by path, relative to `ROCKETMQ_HOME`. */
export type HomeFiles = Readonly<Record<string, string>>;

/** The first release that keeps users in the broker's database. Earlier ones read accounts from a file. */
const usersSince = '5.3.0';
const packageName = 'org.apache.rocketmq.auth';
/**
 * The request code of `NOTIFY_BROKER_ROLE_CHANGED`. It is put on the allow list, because controllers do not sign it.
 */
const roleChange = 1008;

interface Planned {
  readonly role: Role;
  readonly target: Target;
  readonly config: Settings;
}

/**
 * The processes with their final settings, and the account with which clients sign their requests. The account is null
 * if no broker checks signatures.
 */
interface Secured<P> {
  readonly processes: readonly (P & { readonly homeFiles: HomeFiles })[];
  readonly account: Account | null;
}

/**
 * Completes the access control settings of brokers: an account for the lab, the brokers' own credentials, and the
 * providers that they need to start. Explicit settings take precedence. Throws `SetupError`.
 * @param everywhere if true, access control is enabled on every broker, not only on those whose configuration enables
 * it
 * @param later other targets that the brokers may run later
 */
export function withAccessControl<P extends Planned>(
  planned: readonly P[],
  everywhere: boolean,
  later: readonly Target[],
): Secured<P> {
  const checks = ({ role, config }: P) => role === 'broker' && (everywhere || hasAccessControl(config));
  const isSigned = (process: P) => checks(process) || (process.role === 'broker' && Boolean(process.target.account));
  const account = planned.some(isSigned) ? accountOf(planned.filter(isSigned)) : null;
  const processes = planned.map((process): P & { readonly homeFiles: HomeFiles } => {
    if (account === null || !checks(process)) return { ...process, homeFiles: {} };
    const { config, target } = process;
    const releases = [target, ...later];
    const inDatabase = everywhere && releases.some(hasUsers);
    const inFile = everywhere && !releases.every(hasUsers);
    const users =
      inDatabase || isSettingTrue(config.authenticationEnabled) || isSettingTrue(config.authorizationEnabled);
    const accounts = inFile || isSettingTrue(config.aclEnable);
    const homeFiles: HomeFiles = accounts ? { 'conf/plain_acl.yml': plainAclFileText(account) } : {};
    return {
      ...process,
      config: {
        ...(inFile ? { aclEnable: true } : {}),
        ...(inDatabase ? { authenticationEnabled: true, authorizationEnabled: true } : {}),
        ...(users ? userKeys(account) : {}),
        ...config,
      },
      homeFiles,
    };
  });
  return { processes, account };
}

export function hasAccessControl({ aclEnable, authenticationEnabled, authorizationEnabled }: Settings): boolean {
  return [aclEnable, authenticationEnabled, authorizationEnabled].some(isSettingTrue);
}

function hasUsers({ rocketmq, release }: Target): boolean {
  return rocketmq === null ? release === 'new' : gte(rocketmq, usersSince);
}

function accountOf(brokers: readonly Planned[]): Account {
  const given = brokers.flatMap(({ config, target }) => initialUser(config) ?? target.account ?? []);
  const [first = newAccount()] = given;
  const other = given.find(
    ({ accessKey, secretKey }) => accessKey !== first.accessKey || secretKey !== first.secretKey,
  );
  if (other !== undefined)
    throw new SetupError(
      'initAuthenticationUser differs between brokers, but clients sign as one user. Use the same value on all brokers.',
    );
  return first;
}

function userKeys({ accessKey, secretKey }: Account): Settings {
  const provider = (what: string, name: string) => `${packageName}.${what}.provider.${name}Provider`;
  return {
    authenticationProvider: provider('authentication', 'DefaultAuthentication'),
    authenticationMetadataProvider: provider('authentication', 'LocalAuthenticationMetadata'),
    authenticationWhitelist: roleChange,
    initAuthenticationUser: JSON.stringify({ username: accessKey, password: secretKey }),
    innerClientAuthenticationCredentials: JSON.stringify({ accessKey, secretKey }),
    authorizationProvider: provider('authorization', 'DefaultAuthorization'),
    authorizationMetadataProvider: provider('authorization', 'LocalAuthorizationMetadata'),
    authorizationWhitelist: roleChange,
  };
}

/**
 * Returns a `plain_acl.yml` that has the account and also allows 127.0.0.1. Brokers of the releases that use this file
 * do not sign their requests, so they must admit each other by address.
 */
function plainAclFileText(account: Account): string {
  return `globalWhiteRemoteAddresses:\n- 127.0.0.1\n${adminAccountYaml(account)}`;
}

/** An administrator account in the format of `plain_acl.yml`. */
export function adminAccountYaml({ accessKey, secretKey }: Account): string {
  return `accounts:\n- accessKey: ${JSON.stringify(accessKey)}\n  secretKey: ${JSON.stringify(secretKey)}\n  admin: true\n`;
}
