import { type KeyTable, long, bool, text } from '../key-table.ts';

/**
 * Keys of `BrokerContainerConfig`, for a process that runs several brokers. Switchlab knows these keys, but its server
 * does not implement broker containers.
 */
export const brokerContainerKeys = {
  brokerConfigPaths: text('5.0.0-', ''),
  configBlackList: text('5.2.0-', 'configBlackList;brokerConfigPaths'),
  fetchNameSrvAddrByDnsLookup: bool('5.1.0-', false),
  fetchNamesrvAddrByAddressServer: bool('5.0.0-', false),
  fetchNamesrvAddrInterval: long('5.1.3-', 10000),
  namesrvAddr: text('5.0.0-', ({ env }) => env.NAMESRV_ADDR ?? ''),
  rocketmqHome: text('5.0.0-', ({ env }) => env.ROCKETMQ_HOME ?? ''),
  updateNamesrvAddrInterval: long('5.2.0-', 120000),
} satisfies KeyTable;
