import type { SubscriptionGroup } from '../../client/subscription-group.ts';
import { clusterMasters } from '../cluster.ts';
import {
  type AdminCommand,
  type AdminContext,
  requiredOptionValue,
  integerOptionValue,
  optionValueOrNull,
} from '../command.ts';
import { longOption, valueOption, type OptionSpec, requiredOption } from '../options.ts';
import { readRetryPolicy, subscriptionGroupText } from '../subscription-group-text.ts';

const retryPolicyHelp = `the json string of retry policy ( exp: ${[
  '{"type":"EXPONENTIAL","exponentialRetryPolicy":{"initial":5000,"max":7200000,"multiplier":2}}',
  '{"type":"CUSTOMIZED","customizedRetryPolicy":{"next":[1000,5000,10000]}}',
].join(' ')} )`;

/** Creates or updates a subscription group (request 200) on one broker, or on all masters of a cluster. */
export const updateSubGroup: AdminCommand = {
  name: 'updateSubGroup',
  description: 'Update or create subscription group.',
  javaClass: 'UpdateSubGroupSubCommand',
  releases: ['old', 'new'],
  anyOf: ['b', 'c'],
  notBuilt: ['attributes'],
  options: (release) => [
    valueOption('b', 'brokerAddr', 'create subscription group to which broker'),
    valueOption('c', 'clusterName', 'create subscription group to which cluster'),
    requiredOption('g', 'groupName', 'consumer group name'),
    valueOption('s', 'consumeEnable', 'consume enable'),
    valueOption('m', 'consumeFromMinEnable', 'from min offset'),
    valueOption('d', 'consumeBroadcastEnable', 'broadcast'),
    ...(release === 'new' ? newOptions : []),
    valueOption('q', 'retryQueueNums', 'retry queue nums'),
    valueOption('r', 'retryMaxTimes', 'retry max times'),
    valueOption('i', 'brokerId', 'consumer from which broker id'),
    valueOption('w', 'whichBrokerWhenConsumeSlowly', 'which broker id when consume slowly'),
    valueOption('a', 'notifyConsumerIdsChanged', 'notify consumerId changed'),
  ],
  async run(context) {
    const { operator, release, print, warn } = context;
    const group = groupOf(context);
    const create = async (address: string) => {
      await operator.createSubscriptionGroup(address, group);
      print(`create subscription group to ${address} success.\n`);
    };
    const address = optionValueOrNull(context, 'b');
    if (address !== null) await create(address);
    else
      for (const master of await clusterMasters(context, requiredOptionValue(context, 'c')))
        await create(master).catch(warn);
    print(subscriptionGroupText(group, release));
  },
};

const newOptions: readonly OptionSpec[] = [
  valueOption('o', 'consumeMessageOrderly', 'consume message orderly'),
  valueOption('p', 'groupRetryPolicy', retryPolicyHelp),
  longOption('attributes', 'attribute(+a=b,+c=d,-e)'),
];

/**
 * Builds the subscription group that the options describe. `consumeFromMinEnable` and `consumeBroadcastEnable` default
 * to false here, unlike in a group that the broker creates automatically.
 */
function groupOf(context: AdminContext): SubscriptionGroup {
  const flag = (short: string, fallback: boolean) => (optionValueOrNull(context, short) ?? String(fallback)) === 'true';
  const number = (short: string, fallback: number) => integerOptionValue(context, short, fallback);
  const shared = {
    groupName: requiredOptionValue(context, 'g'),
    consumeEnable: flag('s', true),
    consumeFromMinEnable: flag('m', false),
    consumeBroadcastEnable: flag('d', false),
    retryQueueNums: number('q', 1),
    retryMaxTimes: number('r', 16),
    brokerId: number('i', 0),
    whichBrokerWhenConsumeSlowly: number('w', 1),
    notifyConsumerIdsChangedEnable: flag('a', true),
  };
  if (context.release === 'old') return shared;
  const added = {
    consumeMessageOrderly: flag('o', false),
    groupRetryPolicy: readRetryPolicy(optionValueOrNull(context, 'p')),
    groupSysFlag: 0,
    consumeTimeoutMinute: 15,
    attributes: {},
  };
  return { ...shared, added };
}
