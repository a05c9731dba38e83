import type { Clock } from '../base/clock.ts';
import { errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import { unregisterClient } from '../remoting/commands/consume/unregister-client.ts';
import type { RemotingClient, RequestInit } from '../remoting/types.ts';
import { callCommand, callTimeoutMs } from './call.ts';
import { expectSuccess } from './refused.ts';

export interface MembershipOptions {
  readonly remoting: RemotingClient;
  readonly log: Log;
  readonly clock: Clock;
  readonly beat: RequestInit;
  /** How often heartbeats are sent, in ms. Apache RocketMQ's default is 30000. */
  readonly heartbeatBrokerInterval: number;
  /** Returns the brokers that currently need heartbeats. */
  readonly brokers: () => Promise<readonly string[]>;
  /** The client's fields for UNREGISTER_CLIENT. */
  readonly member: { readonly clientID: string; readonly consumerGroup?: string; readonly producerGroup?: string };
}

/** A client's group membership, kept alive by heartbeats. */
export interface Membership {
  /** Unregisters from every broker that received a heartbeat. */
  leave(): Promise<void>;
}

/**
 * Joins a group by sending heartbeats. Resolves after the first heartbeat to every broker; an unreachable broker is
 * only logged.
 */
export async function joinGroup(options: MembershipOptions): Promise<Membership> {
  const { remoting, log, beat, brokers, member } = options;
  const registeredAt = new Set<string>();

  async function beatTo(address: string): Promise<void> {
    try {
      expectSuccess(address, beat.code, await remoting.invoke(address, beat, callTimeoutMs));
      registeredAt.add(address);
    } catch (thrown) {
      log.warn({ address, error: errorText(thrown) }, 'heartbeat failed');
    }
  }

  async function beatToAll(): Promise<void> {
    await Promise.all((await brokers()).map(beatTo));
  }

  await beatToAll();
  const heartbeats = options.clock.every(options.heartbeatBrokerInterval, () => void beatToAll());

  return {
    async leave() {
      heartbeats.cancel();
      // Ignore failures: an unreachable broker drops the client anyway.
      await Promise.allSettled(
        [...registeredAt].map((address) => callCommand(remoting, address, unregisterClient, member)),
      );
    },
  };
}
