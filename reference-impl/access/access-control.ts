import type { Clock } from '../base/clock.ts';
import type { Disk } from '../base/disk.ts';
import { errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { BrokerConfig } from '../config/broker.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { RequestGuard, RequestHandler } from '../remoting/types.ts';

/** One access control mechanism of a broker (ACL 1.0 or 2.0), with its accounts loaded. */
export interface AccessControl {
  /** Checks each request on both ports before its handler runs. Null if there is nothing to check. */
  readonly guard: RequestGuard | null;
  /** Handlers for the admin requests that read and change accounts. These also pass through the guard. */
  readonly handlers: Readonly<Record<number, RequestHandler>>;
  /** Called once the broker is serving. Requests may arrive earlier. */
  start(): void;
  /** Stops background work. The guard stays active until the ports are closed. */
  stop(): void;
  /**
   * Writes any unsaved state, as the last step of shutdown. Each account change is made durable before its response is
   * sent, so there may be nothing to write.
   */
  persist(): void;
}

/**
 * What an access control mechanism needs from the broker. The broker's store is already open at this point, so the
 * store's lock keeps other brokers away from the same files.
 */
export interface AccessDependencies {
  readonly release: Release;
  readonly log: Log;
  readonly clock: Clock;
  readonly disk: Disk;
  readonly config: () => Readonly<BrokerConfig>;
  /** The broker's address, as `brokerIP1:listenPort`. */
  readonly brokerAddress: string;
  /** Returns the topic of the message at a commit log offset, or null if no message starts there. */
  readonly topicAt: (offset: number) => string | null;
}

/**
 * Combines the guards of several mechanisms into one, or returns null if none has a guard. The combined guard returns
 * the first refusal, and also refuses a request that makes a guard throw.
 */
export function combineGuards(controls: readonly AccessControl[]): RequestGuard | null {
  const guards = controls.flatMap(({ guard }) => guard ?? []);
  if (guards.length === 0) return null;
  return (request, connection) => {
    try {
      for (const guard of guards) {
        const refusal = guard(request, connection);
        if (refusal !== null) return refusal;
      }
      return null;
    } catch (thrown) {
      return { code: ResponseCode.SYSTEM_ERROR, remark: errorText(thrown) };
    }
  };
}
