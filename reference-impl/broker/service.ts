import type { Handlers } from './broker.ts';

/** A part of a broker that answers requests of its own, works beside them, and keeps files of its own. */
export interface BrokerService {
  /** Served by both ports. */
  readonly handlers: Handlers;
  /** Requests that may be held: the VIP channel port does not serve them. */
  readonly mainPortHandlers?: Handlers;
  /** Comes once the broker serves. */
  start(): void;
  /** Comes first in a planned stop, while everything is still served: what others have to know before they take over. */
  handOver?(): Promise<void>;
  /** Comes while the ports are still open. Nothing of the service runs afterwards. */
  stop(): void;
  /** Writes its files; comes last, before the store closes. */
  persist(): void;
}
