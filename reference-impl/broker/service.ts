import type { RequestHandlersByCode } from './broker.ts';

/** A broker component with its own request handlers, background work and files. */
export interface BrokerService {
  /** The request handlers that both ports serve. */
  readonly handlers: RequestHandlersByCode;
  /** Handlers for requests that can be suspended, which the VIP channel port does not serve. */
  readonly mainPortHandlers?: RequestHandlersByCode;
  /** Called once the broker is serving. */
  start(): void;
  /** Called first in a graceful shutdown, while still serving, to pass state to the broker that takes over. */
  handOver?(): Promise<void>;
  /** Stops all background work. Called while the ports are still open. */
  stop(): void;
  /** Saves the service's files. Called last, before the store closes. */
  persist(): void;
}
