// Commands for ACL 1.0 accounts (`aclEnable`). Release 5.3.3 removed them.
import { javaHashCode } from '../../base/bytes.ts';
import { clusterAddresses, clusterMasters } from '../cluster.ts';
import { padCell, formatLocalTime } from '../columns.ts';
import { type AdminCommand, type AdminContext, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { valueOption, type OptionSpec, requiredOption } from '../options.ts';

const brokerOrClusterOptions = (broker: string, cluster: string): OptionSpec[] => [
  { ...valueOption('b', 'brokerAddr', broker), group: 'where' },
  { ...valueOption('c', 'clusterName', cluster), group: 'where' },
];

async function addressesOf(context: AdminContext, ofCluster: typeof clusterAddresses): Promise<readonly string[]> {
  const address = optionValueOrNull(context, 'b');
  return address === null ? await ofCluster(context, requiredOptionValue(context, 'c')) : [address];
}

/** Creates or updates an account (request 50) on one broker, or on all brokers of a cluster, including slaves. */
export const updateAclConfig: AdminCommand = {
  name: 'updateAclConfig',
  description: 'Update acl config yaml file in broker.',
  javaClass: 'UpdateAccessConfigSubCommand',
  releases: ['old'],
  options: () => [
    ...brokerOrClusterOptions('update acl config file to which broker', 'update acl config file to which cluster'),
    requiredOption('a', 'accessKey', 'set accessKey in acl config file'),
    requiredOption('s', 'secretKey', 'set secretKey in acl config file'),
    valueOption('w', 'whiteRemoteAddress', 'set white ip Address for account in acl config file'),
    valueOption('i', 'defaultTopicPerm', 'set default topicPerm in acl config file'),
    valueOption('u', 'defaultGroupPerm', 'set default GroupPerm in acl config file'),
    valueOption('t', 'topicPerms', 'set topicPerms list,eg: topicA=DENY,topicD=SUB'),
    valueOption('g', 'groupPerms', 'set groupPerms list,eg: groupD=DENY,groupD=SUB'),
    valueOption('m', 'admin', 'set admin flag in acl config file'),
  ],
  async run(context) {
    const { operator, print } = context;
    const accessKey = requiredOptionValue(context, 'a');
    const account = {
      accessKey,
      secretKey: requiredOptionValue(context, 's'),
      whiteRemoteAddress: optionValueOrNull(context, 'w'),
      defaultTopicPerm: optionValueOrNull(context, 'i'),
      defaultGroupPerm: optionValueOrNull(context, 'u'),
      topicPerms: optionValueOrNull(context, 't'),
      groupPerms: optionValueOrNull(context, 'g'),
      admin: optionValueOrNull(context, 'm')?.toLowerCase() === 'true',
    };
    for (const address of await addressesOf(context, clusterAddresses)) {
      await operator.putAccount(address, account);
      print(`create or update plain access config to ${address} success.\n`);
    }
    // Print the account as Java's default `Object.toString` would: the class name and a hash code.
    const hash = (javaHashCode(accessKey) >>> 0).toString(16);
    print(`org.apache.rocketmq.common.PlainAccessConfig@${hash}`);
  },
};

/** Deletes an account (request 51) on one broker, or on all brokers of a cluster. */
export const deleteAclConfig: AdminCommand = {
  name: 'deleteAclConfig',
  description: 'Delete Acl Config Account in broker.',
  javaClass: 'DeleteAccessConfigSubCommand',
  releases: ['old'],
  options: () => [
    ...brokerOrClusterOptions(
      'delete acl config account from which broker',
      'delete acl config account from which cluster',
    ),
    requiredOption('a', 'accessKey', 'set accessKey in acl config file for deleting which account'),
  ],
  async run(context) {
    const { operator, print } = context;
    const accessKey = requiredOptionValue(context, 'a');
    for (const address of await addressesOf(context, clusterAddresses)) {
      await operator.deleteAccount(address, accessKey);
      print(`delete plain access config account from ${address} success.\n`);
    }
    print(`account's accesskey is:${accessKey}`);
  },
};

/** Replaces the global address allow list (request 53) on one broker, or on all brokers of a cluster. */
export const updateGlobalWhiteAddr: AdminCommand = {
  name: 'updateGlobalWhiteAddr',
  description: 'Update global white address for acl Config File in broker.',
  javaClass: 'UpdateGlobalWhiteAddrSubCommand',
  releases: ['old'],
  options: () => [
    ...brokerOrClusterOptions(
      'update global white address to which broker',
      'update global white address to which cluster',
    ),
    requiredOption('g', 'globalWhiteRemoteAddresses', 'set globalWhiteRemoteAddress list,eg: 10.10.103.*,192.168.0.*'),
    valueOption('p', 'aclFileFullPath', 'update global white address of specified acl file,eg: /xxx/plain_test.yml'),
  ],
  async run(context) {
    const { operator, print } = context;
    for (const address of await addressesOf(context, clusterAddresses)) {
      await operator.putWhiteAddresses(address, requiredOptionValue(context, 'g'), optionValueOrNull(context, 'p'));
      print(`update global white remote addresses to ${address} success.\n`);
    }
  },
};

const versionRow = (...cells: readonly string[]) =>
  `${cells.map((text, i) => padCell(text, [-16, -22, -22, -20, -22, -22][i]!)).join('  ')}\n`;

/** Prints the versions of the ACL files (request 52) of one broker, or of all masters of a cluster. */
export const clusterAclConfigVersion: AdminCommand = {
  name: 'clusterAclConfigVersion',
  description: 'List all of acl config version information in cluster.',
  javaClass: 'ClusterAclConfigVersionListSubCommand',
  releases: ['old'],
  options: () =>
    brokerOrClusterOptions(
      'query acl config version for which broker',
      'query acl config version for specified cluster',
    ),
  async run(context) {
    const { operator, print } = context;
    const isOne = optionValueOrNull(context, 'b') !== null;
    const addresses = await addressesOf(context, clusterMasters);
    if (!isOne)
      print(
        versionRow(
          '#Cluster Name',
          '#Broker Name',
          '#Broker Addr',
          '#AclFilePath',
          '#AclConfigVersionNum',
          '#AclLastUpdateTime',
        ),
      );
    for (const address of addresses) {
      const { clusterName, brokerName, brokerAddr, files } = await operator.accountVersions(address);
      for (const [file, { counter, timestamp }] of files)
        print(
          versionRow(
            clusterName,
            brokerName,
            brokerAddr,
            file,
            String(counter),
            formatLocalTime(timestamp).slice(0, 19),
          ),
        );
    }
    print(`get ${isOne ? "broker's" : "cluster's"} plain access config version success.\n`);
  },
};

const accountFields = [
  'accessKey',
  'secretKey',
  'whiteRemoteAddress',
  'admin',
  'defaultTopicPerm',
  'defaultGroupPerm',
  'topicPerms',
  'groupPerms',
];

/**
 * Prints the accounts (request 54) of one broker, or of all masters of a cluster. The output includes their secrets.
 */
export const getAclConfig: AdminCommand = {
  name: 'getAclConfig',
  description: 'List all of acl config information in cluster.',
  javaClass: 'GetAccessConfigSubCommand',
  releases: ['old'],
  options: () =>
    brokerOrClusterOptions(
      'query acl config version for which broker',
      'query acl config version for specified cluster',
    ),
  async run(context) {
    const { operator, print } = context;
    for (const address of await addressesOf(context, clusterMasters)) {
      const { globalWhiteAddrs, plainAccessConfigs } = await operator.accounts(address);
      print(`\nglobalWhiteRemoteAddresses: ${listText(globalWhiteAddrs)}\n\naccounts:\n`);
      for (const account of plainAccessConfigs) {
        for (const name of accountFields) print(`  ${padCell(name, -18)}: ${listText(account[name] ?? '')}\n`);
        print('\n');
      }
    }
  },
};

function listText(value: unknown): string {
  return Array.isArray(value) ? `[${value.join(', ')}]` : String(value);
}
