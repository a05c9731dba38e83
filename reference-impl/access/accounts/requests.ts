// Handlers for the ACL 1.0 admin requests (codes 50 to 54), which are defined in remoting/commands/admin/acl-config.ts.
// A refused change gets response code 209, 210 or 211 and the reason. GET_BROKER_CLUSTER_ACL_CONFIG (54) exists only in
// the old release; its response body is {"globalWhiteAddrs","plainAccessConfigs"}.
// Source: AdminBrokerProcessor, 4.9.7 and 5.3.2.
import { errorText } from '../../base/errors.ts';
import type { Release } from '../../base/release.ts';
import { dataVersionFields } from '../../remoting/bodies/data-version.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { updateAndCreateAclConfig } from '../../remoting/commands/admin/acl-config.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import type { AccessDependencies } from '../access-control.ts';
import type { Accounts } from './accounts.ts';
import {
  type AccountEntry,
  longestRejectedKeyLength,
  requireValidAccount,
  assertAddressPattern,
} from './accounts-file.ts';
import { putAccount, setGlobalAllowList, removeAccounts } from './edit.ts';
import { parsePermission, splitPermissionPair } from './permission.ts';

/** Failure codes of the ACL requests. Other requests use the same numbers with other meanings. */
const failureCodes = { update: 209, delete: 210, whiteAddresses: 211 };

/** Admin requests that read and change accounts. Each change rewrites one file and takes effect immediately. */
export function accountRequestHandlers(
  accounts: Accounts,
  { release, clock, config, brokerAddress }: AccessDependencies,
) {
  const handlers: Record<number, RequestHandler> = {
    [RequestCode.UPDATE_AND_CREATE_ACL_CONFIG]: accountChangeHandler(failureCodes.update, (fields) => {
      const account = sentAccount(fields, release);
      const refusal = accountRefusal(account);
      if (refusal !== null) return refusal;
      const file = accounts.table.pathOf(account.accessKey) ?? accounts.plainFile;
      accounts.change(
        file,
        (content) => putAccount(account, indexesOfAccount(account.accessKey, content.accounts).at(-1) ?? null),
        clock.nowMs(),
      );
      return null;
    }),
    [RequestCode.DELETE_ACL_CONFIG]: accountChangeHandler(failureCodes.delete, ({ accessKey }) => {
      const file = accounts.table.pathOf(accessKey ?? '');
      const word = release === 'old' ? 'accesskey' : 'accessKey';
      if (file === null || accessKey === undefined)
        return `The ${word}[${accessKey ?? null}] corresponding to accessConfig has been deleted failed.`;
      accounts.change(file, (content) => removeAccounts(indexesOfAccount(accessKey, content.accounts)), clock.nowMs());
      return null;
    }),
    [RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG]: accountChangeHandler(
      failureCodes.whiteAddresses,
      ({ globalWhiteAddrs, aclFileFullPath = '' }) => {
        const file = aclFileFullPath === '' ? accounts.plainFile : aclFileFullPath;
        const isKnown = file === accounts.plainFile || accounts.contents.has(file);
        if (!isKnown || globalWhiteAddrs === undefined)
          return `The globalWhiteAddresses[${globalWhiteAddrs ?? null}] has been updated failed.`;
        const patterns = partsOf(globalWhiteAddrs, release);
        for (const pattern of patterns) assertAddressPattern(pattern, 'globalWhiteAddrs');
        accounts.change(file, () => setGlobalAllowList(patterns), clock.nowMs());
        return null;
      },
    ),
    [RequestCode.GET_BROKER_CLUSTER_ACL_INFO]: () => {
      const versions = new Map([...accounts.contents].map(([file, { dataVersion }]) => [file, version(dataVersion)]));
      const { brokerName, brokerClusterName: clusterName } = config();
      const fileVersion = { version: writeFastjson(versions.get(accounts.plainFile) ?? version(null)) };
      const all: ExtFields = release === 'old' ? { allAclFileVersion: writeFastjson(versions) } : {};
      return {
        code: ResponseCode.SUCCESS,
        extFields: { ...fileVersion, ...all, brokerName, brokerAddr: brokerAddress, clusterName },
      };
    },
  };
  const version = (known: { readonly counter: number; readonly timestamp: number } | null) =>
    dataVersionFields({ stateVersion: 0, ...(known ?? { counter: 0, timestamp: clock.nowMs() }) }, release);
  if (release === 'old') handlers[RequestCode.GET_BROKER_CLUSTER_ACL_CONFIG] = () => allAccounts(accounts);
  return handlers;
}

function accountChangeHandler(code: number, change: (fields: ExtFields) => string | null): RequestHandler {
  return ({ extFields }: RemotingCommand): ResponseInit => {
    try {
      const remark = change(extFields ?? {});
      return remark === null ? { code: ResponseCode.SUCCESS } : { code, remark };
    } catch (thrown) {
      return { code, remark: errorText(thrown) };
    }
  };
}

/** Decodes the account in a request. Omitted fields are null and keep their value; `admin` defaults to false. */
function sentAccount(fields: ExtFields, release: Release): AccountEntry {
  const sent = decodeHeader(updateAndCreateAclConfig.request, fields);
  return {
    ...sent,
    accessKey: sent.accessKey ?? '',
    secretKey: sent.secretKey ?? '',
    admin: sent.admin ?? false,
    defaultTopicPerm: sent.defaultTopicPerm || null,
    defaultGroupPerm: sent.defaultGroupPerm || null,
    topicPerms: sent.topicPerms === null ? null : partsOf(sent.topicPerms, release),
    groupPerms: sent.groupPerms === null ? null : partsOf(sent.groupPerms, release),
  };
}

/** Returns why an account is invalid, with the secret masked, or null. Throws CONFIG_FILE_UNREADABLE. */
function accountRefusal(account: AccountEntry): string | null {
  const { accessKey, secretKey, topicPerms, groupPerms } = account;
  if (accessKey.length <= longestRejectedKeyLength || secretKey.length <= longestRejectedKeyLength)
    return `The accessKey=${accessKey || null} and secretKey=*** cannot be null and length should longer than ${longestRejectedKeyLength}`;
  for (const pair of [...(topicPerms ?? []), ...(groupPerms ?? [])]) {
    const permission = splitPermissionPair(pair)?.[1];
    if (permission === undefined)
      return `Parse Resource format error for ${pair}.\nThe expected resource format is 'Res=Perm'. For example: topicA=SUB`;
    if (parsePermission(permission) === null)
      return `Parse resource permission error for ${pair}.\nThe expected permissions are 'SUB' or 'PUB' or 'SUB|PUB' or 'PUB|SUB'.`;
  }
  requireValidAccount(account, accessKey);
  return null;
}

/** Indexes of all entries with this access key. A file may repeat an account; the last entry wins. */
function indexesOfAccount(accessKey: string, accounts: readonly AccountEntry[]): number[] {
  return accounts.flatMap((account, place) => (account.accessKey === accessKey ? [place] : []));
}

/**
 * Splits a comma-separated list like Java's `String.split`, which drops trailing empty parts. In release 5 a blank list
 * has no parts.
 */
function partsOf(list: string, release: Release): string[] {
  if (release === 'new' && list.trim() === '') return [];
  const parts = list.split(',');
  return parts.slice(0, list === '' ? 1 : parts.findLastIndex((part) => part !== '') + 1);
}

/** Builds the response that lists all accounts. It includes their secrets, which mqadmin shows to administrators. */
function allAccounts(accounts: Accounts): ResponseInit {
  const files = [...accounts.contents.values()];
  const byKey = new Map<string, AccountEntry>();
  for (const account of files.flatMap((file) => file.accounts))
    if (!byKey.has(account.accessKey)) byKey.set(account.accessKey, account);
  const globalWhiteAddrs = files.flatMap((file) => file.globalWhiteRemoteAddresses);
  const body = writeFastjson({ globalWhiteAddrs, plainAccessConfigs: [...byKey.values()].map(alphabetical) });
  return { code: ResponseCode.SUCCESS, extFields: {}, body: Buffer.from(body) };
}

/** Returns the account with its fields in alphabetical order, which is how fastjson writes a Java bean. */
function alphabetical(account: AccountEntry): object {
  return Object.fromEntries(Object.entries(account).sort(([a], [b]) => (a < b ? -1 : 1)));
}
