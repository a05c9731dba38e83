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
import { bareCommand, call, jsonBody } from './call.ts';

const getBrokerClusterAclConfig = bareCommand(RequestCode.GET_BROKER_CLUSTER_ACL_CONFIG);

/** An account's fields, named as in plain_acl.yml, with comma-separated lists. Omitted fields are unchanged. */
export type AccountChange = HeaderInit<typeof updateAndCreateAclConfig.request>;

export interface AccountVersions {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerAddr: string;
  /** Keyed by path. `timestamp` is in ms since the epoch. */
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
   * @param patterns a comma-separated list
   * @param file the ACL file, or null for the default one
   */
  putWhiteAddresses(address: string, patterns: string, file: string | null): Promise<void>;
  accountVersions(address: string): Promise<AccountVersions>;
  /** Release 4.9 only. */
  accounts(address: string): Promise<StoredAccounts>;
}

export function createAccountCalls(remoting: RemotingClient): AccountCalls {
  return {
    async putAccount(address, account) {
      await call(remoting, address, updateAndCreateAclConfig, account);
    },
    async deleteAccount(address, accessKey) {
      await call(remoting, address, deleteAclConfig, { accessKey });
    },
    async putWhiteAddresses(address, globalWhiteAddrs, aclFileFullPath) {
      await call(remoting, address, updateGlobalWhiteAddrsConfig, { globalWhiteAddrs, aclFileFullPath });
    },
    async accountVersions(address) {
      const { clusterName, brokerName, brokerAddr, allAclFileVersion } = (
        await call(remoting, address, getBrokerClusterAclInfo, {})
      ).header;
      const files = readStringKeyedMap(parseFastjson(allAclFileVersion ?? '{}'), 'allAclFileVersion', (value) => {
        const version = fieldsOf(value, 'DataVersion');
        return { counter: numberField(version, 'counter', 0), timestamp: numberField(version, 'timestamp', 0) };
      });
      return { clusterName: clusterName ?? '', brokerName: brokerName ?? '', brokerAddr: brokerAddr ?? '', files };
    },
    async accounts(address) {
      return jsonBody((await call(remoting, address, getBrokerClusterAclConfig, {})).body) as StoredAccounts;
    },
  };
}
