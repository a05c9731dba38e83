import { fieldsOf, numberField, readStringKeyedMap } from '../remoting/bodies/fields.ts';
import { RequestCode } from '../remoting/codes.ts';
import {
  deleteAclConfig,
  getBrokerClusterAclInfo,
  updateAndCreateAclConfig,
  updateGlobalWhiteAddrsConfig,
} from '../remoting/commands/admin/acl-config.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { HeaderInit } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand, parseJsonBody } from './call.ts';

const getBrokerClusterAclConfig = commandWithoutFields(RequestCode.GET_BROKER_CLUSTER_ACL_CONFIG);

/** An account's fields, named as in plain_acl.yml, with comma-separated lists. Omitted fields are unchanged. */
export type AccountChange = HeaderInit<typeof updateAndCreateAclConfig.request>;

export interface AccountVersions {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerAddr: string;
  /** The version of each ACL file, keyed by path. `timestamp` is in ms since the epoch. */
  readonly files: ReadonlyMap<string, { readonly counter: number; readonly timestamp: number }>;
}

/** All accounts of one broker, with their secrets. */
export interface StoredAccounts {
  readonly globalWhiteAddrs: readonly string[];
  readonly plainAccessConfigs: readonly Readonly<Record<string, unknown>>[];
}

/** ACL 1.0 admin requests. Each throws `RefusedError` if the broker refuses. */
export interface AccountCalls {
  putAccount(address: string, account: AccountChange): Promise<void>;
  deleteAccount(address: string, accessKey: string): Promise<void>;
  /**
   * Replaces the global address allow list.
   * @param patterns a comma-separated list
   * @param file the ACL file to change, or null for the default file
   */
  putWhiteAddresses(address: string, patterns: string, file: string | null): Promise<void>;
  accountVersions(address: string): Promise<AccountVersions>;
  /** Returns all accounts of a broker. Only release 4.9 supports this. */
  accounts(address: string): Promise<StoredAccounts>;
}

export function createAccountCalls(remoting: RemotingClient): AccountCalls {
  return {
    async putAccount(address, account) {
      await callCommand(remoting, address, updateAndCreateAclConfig, account);
    },
    async deleteAccount(address, accessKey) {
      await callCommand(remoting, address, deleteAclConfig, { accessKey });
    },
    async putWhiteAddresses(address, globalWhiteAddrs, aclFileFullPath) {
      await callCommand(remoting, address, updateGlobalWhiteAddrsConfig, { globalWhiteAddrs, aclFileFullPath });
    },
    async accountVersions(address) {
      const { clusterName, brokerName, brokerAddr, allAclFileVersion } = (
        await callCommand(remoting, address, getBrokerClusterAclInfo, {})
      ).header;
      const files = readStringKeyedMap(parseFastjson(allAclFileVersion ?? '{}'), 'allAclFileVersion', (value) => {
        const version = fieldsOf(value, 'DataVersion');
        return { counter: numberField(version, 'counter', 0), timestamp: numberField(version, 'timestamp', 0) };
      });
      return { clusterName: clusterName ?? '', brokerName: brokerName ?? '', brokerAddr: brokerAddr ?? '', files };
    },
    async accounts(address) {
      return parseJsonBody(
        (await callCommand(remoting, address, getBrokerClusterAclConfig, {})).body,
      ) as StoredAccounts;
    },
  };
}
