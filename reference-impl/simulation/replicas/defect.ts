import type { Clock } from '../../base/clock.ts';
import type { DiskDefect } from '../disk.ts';
import type { ControlledBrokerRole } from '../../broker/role/types.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import type { MessageStore } from '../../store/types.ts';
import type { ScheduleSettings } from './settings.ts';

export type InvokingClient = Pick<RemotingClient, 'invoke' | 'invokeOneway'>;

/** The hooks through which a defect is injected. An absent hook changes nothing. */
export interface ReplicaDefect {
  readonly disk?: DiskDefect;
  /** Settings that override the randomly chosen ones in every schedule. */
  readonly settings?: Partial<ScheduleSettings>;
  readonly config?: Partial<BrokerConfig>;
  /** Wraps the store as seen by replication. */
  readonly store?: (store: MessageStore) => MessageStore;
  readonly client?: (client: InvokingClient, fullBrokerIds: () => readonly number[]) => InvokingClient;
  /** Wraps the broker role that the code for acknowledging sends uses. */
  readonly acknowledgedBy?: (role: ControlledBrokerRole) => ControlledBrokerRole;
  /** Wraps the store as seen by the broker's request handlers and services. */
  readonly served?: (store: MessageStore) => MessageStore;
  readonly servedClient?: (client: InvokingClient) => InvokingClient;
  readonly clock?: (clock: Clock) => Clock;
}

export function withOverrides<T extends object>(target: T, members: { readonly [K in keyof T]?: () => T[K] }): T {
  return new Proxy(target, {
    get(_, key) {
      const member = members[key as keyof T];
      if (member !== undefined) return member();
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}
