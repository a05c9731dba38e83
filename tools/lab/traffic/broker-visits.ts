import { type BaseClientOptions, createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { startLoop } from './loops.ts';

export interface VisitedBroker {
  readonly operator: Operator;
  readonly brokerName: string;
  /** The broker's id in its group. 0 is the master. */
  readonly brokerId: number;
  readonly address: string;
}

export interface BrokerVisitLoop {
  /** Stops visiting and aborts the visits that are waiting for a response. */
  stop(): Promise<void>;
}

const pauseMs = 750;

/**
 * Repeatedly calls `visit` for every broker in the route of a topic, also during faults. Failed visits are ignored, and
 * a hanging visit does not delay other brokers.
 */
export function startVisitingBrokers(
  client: BaseClientOptions,
  topic: string,
  visit: (broker: VisitedBroker) => Promise<void>,
): BrokerVisitLoop {
  const operator = createOperator(client);
  const underWay = new Map<string, Promise<void>>();

  async function round(): Promise<void> {
    const { brokerDatas } = await operator.topicRoute(topic);
    for (const { brokerName, brokerAddrs } of brokerDatas)
      for (const [brokerId, address] of brokerAddrs) {
        if (underWay.has(address)) continue;
        const visited = visit({ operator, brokerName, brokerId, address })
          .catch(() => undefined)
          .finally(() => underWay.delete(address));
        underWay.set(address, visited);
      }
  }

  const visiting = startLoop(pauseMs, (pause) => round().then(pause, pause));
  return {
    async stop() {
      const stopped = visiting.stop();
      await operator.close();
      await stopped;
      await Promise.all(underWay.values());
    },
  };
}
