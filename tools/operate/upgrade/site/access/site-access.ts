import { t } from '../../../../base/text/language.ts';
import { type HomeFiles, hasAccessControl } from '../../../../lab/access/access-control.ts';
import { clientSourceAddress, initialUser, innerClientAccount, newAccount } from '../../../../lab/access/account.ts';
import type { Account } from '../../../../../reference-impl/remoting/types.ts';
import { parseAddress } from '../../../../model/deployment/host.ts';
import { isSettingTrue, type Settings } from '../../../../base/input/settings-file.ts';
import { type DeployedServer, settingsOfConfFile } from '../server.ts';
import type { SettingChange } from '../../../../lab/user-cluster/copy-settings.ts';
import type { ParsedAccountsFile, AuxiliaryFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import { accountsFilesOfBroker, adminAccountsIn } from './accounts-files.ts';
import { labAccountsFiles } from './lab-files.ts';
import { toolsAccountIn, toolsAccountOf } from './tools-file.ts';
import { hostsOutsideAllowList } from './allow-list.ts';

export interface SiteAccessOptions {
  readonly servers: readonly DeployedServer[];
  /** Settings that the user overrides for the rehearsal only. */
  readonly overrides: Settings;
  /** The servers that start from a copy of the user's store. */
  readonly stores: ReadonlyMap<DeployedServer, string>;
  /** `tools.yml` files named on the command line. They take precedence over those found next to the configurations. */
  readonly tools: readonly string[];
  /** Files found next to the configurations, such as accounts files. */
  readonly auxiliaryFiles: readonly AuxiliaryFile[];
  /** The folder against which the user's paths are resolved. */
  readonly base: string;
}

/** The settings and files that a broker gets in addition to its own configuration. */
export interface BrokerAccess {
  readonly config: Settings;
  readonly homeFiles: HomeFiles;
  /** The changes that were made to the user's accounts files to produce `homeFiles`. */
  readonly changes: readonly SettingChange[];
}

export interface SiteAccess {
  /** The account with which the lab's clients sign requests; null if no broker has access control. */
  readonly account: Account | null;
  readonly notes: readonly string[];
  of(server: DeployedServer): BrokerAccess;
}

/** A broker that authenticates clients, with its settings and accounts files. */
interface AuthenticatingBroker {
  readonly server: DeployedServer;
  readonly settings: Settings;
  readonly accounts: readonly ParsedAccountsFile[];
  readonly hasStore: boolean;
}

const nothing: BrokerAccess = { config: {}, homeFiles: {}, changes: [] };

export const withoutAccessControl: SiteAccess = { account: null, notes: [], of: () => nothing };

/**
 * Chooses the lab's account from the user's own files: the account of mqadmin, a user that brokers create at startup,
 * or an admin account. If none of them is accepted by every broker, all brokers get a new user for the lab. Throws
 * `SetupError`.
 */
export function siteAccessOf({
  servers,
  overrides,
  stores,
  tools,
  auxiliaryFiles,
  base,
}: SiteAccessOptions): SiteAccess {
  const checking = servers.flatMap((server): AuthenticatingBroker[] => {
    const settings = { ...settingsOfConfFile(server.file), ...overrides };
    if (server.role !== 'broker' || !hasAccessControl(settings)) return [];
    const accounts = accountsFilesOfBroker(server, auxiliaryFiles, base);
    return [{ server, settings, accounts, hasStore: stores.has(server) }];
  });
  if (checking.length === 0) return withoutAccessControl;
  const ofTools = [
    ...tools.map((file) => toolsAccountIn(file, base)),
    ...checking.map(({ server }) => toolsAccountOf(server.file.path, base)),
  ];
  const known = [...ofTools.filter((account) => account !== null), ...checking.flatMap(knownTo)];
  const fitting = known.find((account) => checking.every((broker) => acceptsAccount(broker, account)));
  const account = fitting ?? newAccount();
  const labAccount = fitting === undefined ? account : null;
  const hosts = hostsOf(servers);
  const access = new Map(checking.map((broker) => [broker.server, accessOf(broker, labAccount, hosts)]));
  return { account, notes: notesOf(checking, labAccount, hosts), of: (server) => access.get(server) ?? nothing };
}

/**
 * Returns the accounts that have full permissions on a broker according to its files. The users in its configuration do
 * not count if it starts from the user's store, which may contain other users or passwords.
 */
function knownTo({ settings, accounts, hasStore }: AuthenticatingBroker): Account[] {
  const users = hasUsers(settings) && !hasStore ? [initialUser(settings), innerClientAccount(settings)] : [];
  return [...users.filter((user) => user !== null), ...adminAccountsIn(accounts)];
}

function acceptsAccount(broker: AuthenticatingBroker, { accessKey, secretKey }: Account): boolean {
  const { settings, accounts, hasStore } = broker;
  const isIn = (some: readonly (Account | null)[]) =>
    some.some((account) => account?.accessKey === accessKey && account.secretKey === secretKey);
  const byFile = !isSettingTrue(settings.aclEnable) || isIn(adminAccountsIn(accounts));
  const byUser = !hasUsers(settings) || (!hasStore && isIn([initialUser(settings), innerClientAccount(settings)]));
  return byFile && byUser;
}

function hasUsers({ authenticationEnabled, authorizationEnabled }: Settings): boolean {
  return isSettingTrue(authenticationEnabled) || isSettingTrue(authorizationEnabled);
}

/**
 * Returns the extra settings and accounts files that a broker gets in the rehearsal.
 * @param labAccount the lab's user to add to the broker; null if the broker already knows the signing account
 */
function accessOf(
  { settings, accounts }: AuthenticatingBroker,
  labAccount: Account | null,
  hosts: readonly string[],
): BrokerAccess {
  const key = 'initAuthenticationUser';
  const user =
    labAccount === null || !hasUsers(settings)
      ? null
      : { username: labAccount.accessKey, password: labAccount.secretKey };
  const value = JSON.stringify(user);
  // A 5.3 broker can import the accounts of a file even when `aclEnable` is off.
  const readsFiles = isSettingTrue(settings.aclEnable) || accounts.length > 0;
  const { homeFiles, changes } = readsFiles ? labAccountsFiles(accounts, labAccount, hosts) : nothing;
  return {
    config: user === null ? {} : { [key]: value },
    homeFiles,
    changes,
  };
}

/** Returns notes on how access control in the rehearsal differs from production. */
function notesOf(
  checking: readonly AuthenticatingBroker[],
  labAccount: Account | null,
  hosts: readonly string[],
): string[] {
  const inFile = checking.filter(({ settings }) => isSettingTrue(settings.aclEnable));
  const lacking = inFile.filter(({ accounts }) => accounts.length === 0).map(({ server }) => server.file.path);
  const files = inFile.flatMap(({ accounts }) => accounts);
  const white = [...new Set(files.flatMap((file) => file.white.entries.map(({ text }) => text)))];
  const outside = white.length === 0 ? [] : hostsOutsideAllowList(white, hosts);
  return [
    labAccount === null
      ? []
      : t`Your files define no user with full permissions on every broker, so the rehearsal adds one: ${labAccount.accessKey}.`,
    lacking.length === 0
      ? []
      : t`No plain_acl.yml was found next to ${lacking.join(', ')}, so the rehearsal writes one that allows the servers and its own clients.`,
    outside.length === 0
      ? []
      : t`globalWhiteRemoteAddresses does not include ${outside.join(', ')}. In the rehearsal all servers share one address, so all of them are allowed.`,
    inFile.length === 0 || clientSourceAddress !== undefined
      ? []
      : t`On this machine, clients have the same address as the servers, so brokers with aclEnable accept them without checking their account.`,
  ].flat();
}

/** Returns the hosts of brokers and controllers, which rely on the allow list. All other callers have an account. */
function hostsOf(servers: readonly DeployedServer[]): string[] {
  const addresses = servers.flatMap(({ role, address, controllerAddress }) =>
    role === 'broker' ? [address] : (controllerAddress ?? []),
  );
  return [...new Set(addresses.map((address) => parseAddress(address).host))];
}
