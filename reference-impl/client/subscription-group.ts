// `SubscriptionGroupConfig` as admin tools send it (request code 200): JSON with sorted keys and without absent fields.

/** Delays between redelivery attempts, in ms. If a policy has no values, the broker uses the defaults of its type. */
export interface GroupRetryPolicy {
  readonly type: 'CUSTOMIZED' | 'EXPONENTIAL';
  readonly customizedRetryPolicy?: { readonly next: readonly number[] };
  readonly exponentialRetryPolicy?: { readonly initial: number; readonly max: number; readonly multiplier: number };
}

export interface SubscriptionGroup {
  readonly groupName: string;
  readonly consumeEnable: boolean;
  readonly consumeFromMinEnable: boolean;
  readonly consumeBroadcastEnable: boolean;
  readonly retryQueueNums: number;
  readonly retryMaxTimes: number;
  readonly brokerId: number;
  readonly whichBrokerWhenConsumeSlowly: number;
  readonly notifyConsumerIdsChangedEnable: boolean;
  /** Fields that exist only in release 5. */
  readonly added?: {
    readonly consumeMessageOrderly: boolean;
    readonly groupRetryPolicy: GroupRetryPolicy;
    readonly groupSysFlag: number;
    readonly consumeTimeoutMinute: number;
    readonly subscriptionDataSet?: readonly {
      readonly topic: string;
      readonly expressionType: string;
      readonly expression: string;
      readonly version: number;
    }[];
    readonly attributes: Readonly<Record<string, string>>;
  };
}

/** Serializes the body of an UPDATE_AND_CREATE_SUBSCRIPTIONGROUP request. */
export function subscriptionGroupJson({ added, ...shared }: SubscriptionGroup): string {
  return JSON.stringify(sorted({ ...shared, ...added }));
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, field]) => [key, sorted(field)]));
}
