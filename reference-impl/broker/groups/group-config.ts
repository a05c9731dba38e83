// SubscriptionGroupConfig as JSON (config/subscriptionGroup.json, codes 200, 201, 352), keys in alphabetical order.
// Release 5 adds attributes, consumeMessageOrderly, consumeTimeoutMinute, groupRetryPolicy, groupSysFlag,
// subscriptionDataSet.
import type { Release } from '../../base/release.ts';
import { SwitchlabError } from '../../base/errors.ts';
import { booleanField, type BodyFields, fieldsOf, numberField, textField } from '../../remoting/bodies/fields.ts';

export interface GroupConfig {
  readonly groupName: string;
  readonly consumeEnable: boolean;
  readonly consumeFromMinEnable: boolean;
  readonly consumeBroadcastEnable: boolean;
  readonly consumeMessageOrderly: boolean;
  readonly retryQueueNums: number;
  readonly retryMaxTimes: number;
  readonly brokerId: number;
  readonly whichBrokerWhenConsumeSlowly: number;
  readonly notifyConsumerIdsChangedEnable: boolean;
  readonly groupSysFlag: number;
  readonly consumeTimeoutMinute: number;
  readonly groupRetryPolicy: unknown;
  readonly subscriptionDataSet: unknown;
  readonly attributes: Readonly<Record<string, string>>;
}

/** Returns a group configuration with the defaults of Java's SubscriptionGroupConfig. */
export function defaultGroupConfig(groupName: string): GroupConfig {
  return {
    groupName,
    consumeEnable: true,
    consumeFromMinEnable: true,
    consumeBroadcastEnable: true,
    consumeMessageOrderly: false,
    retryQueueNums: 1,
    retryMaxTimes: 16,
    brokerId: 0,
    whichBrokerWhenConsumeSlowly: 1,
    notifyConsumerIdsChangedEnable: true,
    groupSysFlag: 0,
    consumeTimeoutMinute: 15,
    groupRetryPolicy: { type: 'CUSTOMIZED' },
    subscriptionDataSet: null,
    attributes: {},
  };
}

/**
 * Decodes a stored or received group. Missing or null fields get their defaults, except that a null retry policy
 * removes the policy. Throws BODY_MALFORMED for a field of the wrong type.
 */
export function readGroupConfig(value: unknown, name: string): GroupConfig {
  const received = fieldsOf(value, 'SubscriptionGroupConfig');
  const group: Record<string, unknown> = { ...defaultGroupConfig(name) };
  for (const [key, fallback] of Object.entries(group)) {
    const field = received[key] ?? null;
    if (key === 'groupRetryPolicy' && key in received) group[key] = retryPolicy(field);
    else if (field === null) continue;
    else if (key === 'subscriptionDataSet') group[key] = subscriptions(field);
    else if (typeof fallback === 'number') group[key] = intField(received, key, fallback);
    else if (typeof fallback === 'boolean') group[key] = flagField(received, key, fallback);
    else group[key] = typeof fallback === 'string' ? textField(received, key) : field;
  }
  return group as unknown as GroupConfig;
}

/** Returns the group's fields that `release` writes, in the order in which it writes them. */
export function groupConfigFields(group: GroupConfig, release: Release): Record<string, unknown> {
  const { attributes, consumeMessageOrderly, consumeTimeoutMinute, groupRetryPolicy, groupSysFlag, ...shared } = group;
  const { subscriptionDataSet, ...old } = shared;
  const added = { attributes, consumeMessageOrderly, consumeTimeoutMinute, groupRetryPolicy, groupSysFlag };
  const known: Record<string, unknown> = release === 'old' ? old : { ...old, ...added, subscriptionDataSet };
  const names = Object.keys(known).sort();
  return Object.fromEntries(names.filter((name) => known[name] !== null).map((name) => [name, known[name]]));
}

/** Reads a boolean field. Unlike `booleanField`, it rejects a string that is not a recognized boolean. */
function flagField(fields: BodyFields, name: string, fallback: boolean): boolean {
  const value = fields[name];
  if (value === '') return fallback;
  if (typeof value === 'string' && !/^(true|false|1|0|y|n|t|f)$/i.test(value)) {
    throw new SwitchlabError('BODY_MALFORMED', `"${name}" is "${value}": true or false was expected.`);
  }
  return booleanField(fields, name);
}

/** Reads a Java int, truncating decimals and rejecting values out of range. */
function intField(fields: BodyFields, name: string, fallback: number): number {
  const number = Math.trunc(numberField(fields, name, fallback));
  if (number === (number | 0)) return number | 0;
  throw new SwitchlabError('BODY_MALFORMED', `"${name}" is ${number}, which is no 32-bit number.`);
}

const minutesMs = (...minutes: number[]) => minutes.map((minute) => minute * 60_000);
const retryPolicies = {
  customizedRetryPolicy: {
    next: [1000, 5000, 10_000, 30_000, ...minutesMs(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 20, 30, 60, 120)],
  },
  exponentialRetryPolicy: { initial: 5000, max: 7_200_000, multiplier: 2 },
} as const;

/** Fills in a retry policy's defaults, and drops an unknown type. */
function retryPolicy(value: unknown): BodyFields | null {
  if (value === null) return null;
  const fields = fieldsOf(value, 'groupRetryPolicy');
  const policies = Object.entries(retryPolicies).flatMap(([name, defaults]) => {
    const policy = fields[name] ?? null;
    return policy === null ? [] : [[name, { ...defaults, ...fieldsOf(policy, name) }] as const];
  });
  const type = fields.type === undefined ? 'CUSTOMIZED' : textField(fields, 'type')?.toUpperCase();
  const isKnown = type === 'EXPONENTIAL' || type === 'CUSTOMIZED';
  return { ...Object.fromEntries(policies), ...(isKnown && { type }) };
}

/** Keeps only the fields of SimpleSubscriptionData in each subscription. */
function subscriptions(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return value.map((item) => {
    const fields = fieldsOf(item, 'subscriptionDataSet');
    const texts = ['expression', 'expressionType', 'topic'].map((name) => [name, textField(fields, name)] as const);
    return {
      ...Object.fromEntries(texts.filter(([, text]) => text !== null)),
      version: numberField(fields, 'version', 0),
    };
  });
}
