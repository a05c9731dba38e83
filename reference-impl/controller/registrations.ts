import type { Connection } from '../remoting/types.ts';

/** Memory bound, far above any realistic number of brokers. Further registrations are not tracked. */
const brokersMax = 10_000;

/**
 * Tracks the connection on which each broker last registered. Connection ids increase, so a request on a lower id was
 * sent before the broker restarted and was delayed in the network or in a queue. The table need not be replicated,
 * because a former leader rejects the requests that were in flight to it.
 */
export class Registrations {
  readonly #connections = new Map<string, number>();

  registered(brokerName: string, brokerId: number, connection: Connection): void {
    const key = keyOf(brokerName, brokerId);
    if (this.#connections.size < brokersMax || this.#connections.has(key)) this.#connections.set(key, connection.id);
  }

  predatesRegistration(brokerName: string, brokerId: number, connection: Connection): boolean {
    const registered = this.#connections.get(keyOf(brokerName, brokerId));
    return registered !== undefined && connection.id < registered;
  }
}

function keyOf(brokerName: string, brokerId: number): string {
  return JSON.stringify([brokerName, brokerId]);
}
