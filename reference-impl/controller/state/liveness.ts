import type { Connection } from '../../remoting/types.ts';

/** The content of a BROKER_HEARTBEAT (904) request. */
export interface BrokerHeartbeat {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
  readonly brokerAddress: string;
  readonly timeoutMs: number;
  /** The latest epoch in the broker's epoch file. */
  readonly epoch: number;
  readonly maxOffset: number;
  readonly confirmOffset: number;
  /** The broker's `brokerElectionPriority`. Elections prefer lower values. */
  readonly electionPriority: number;
  /**
   * True if the broker is an asynchronous learner, which is never elected. Apache's brokers do not report this flag.
   */
  readonly asyncLearner: boolean;
}

export interface LiveBroker extends BrokerHeartbeat {
  readonly lastMs: number;
  /** The newest connection that carried a heartbeat. The broker counts as offline when it closes. */
  readonly connection: Connection;
}

/** Maximum number of tracked brokers. Heartbeats from further brokers are rejected. */
export const maxLiveBrokers = 10000;

/**
 * Tracks broker liveness from heartbeats. The table is not replicated, because brokers send heartbeats to every
 * controller. Source: `DefaultBrokerHeartbeatManager` in 5.3.3.
 */
export class LiveBrokers {
  readonly #brokers = new Map<string, LiveBroker>();

  /** Records a heartbeat. Returns `FIRST` for a new broker, and `FULL` if there is no room for it. */
  recordHeartbeat(heartbeat: BrokerHeartbeat, connection: Connection, nowMs: number): 'FIRST' | 'KNOWN' | 'FULL' {
    const key = keyOf(heartbeat.clusterName, heartbeat.brokerName, heartbeat.brokerId);
    const known = this.#brokers.get(key);
    if (known === undefined) {
      if (this.#brokers.size >= maxLiveBrokers) return 'FULL';
      this.#brokers.set(key, { ...heartbeat, lastMs: nowMs, connection });
      return 'FIRST';
    }
    // Heartbeats on different connections can be reordered, so the log position only ever moves forward.
    const forward =
      heartbeat.epoch > known.epoch || (heartbeat.epoch === known.epoch && heartbeat.maxOffset > known.maxOffset);
    const { epoch, maxOffset, confirmOffset } = forward ? heartbeat : known;
    const { timeoutMs, electionPriority, asyncLearner } = heartbeat;
    const newest = connection.id > known.connection.id ? connection : known.connection;
    const fresh = { timeoutMs, electionPriority, asyncLearner, epoch, maxOffset, confirmOffset, lastMs: nowMs };
    this.#brokers.set(key, { ...known, ...fresh, connection: newest });
    return 'KNOWN';
  }

  /** Returns the broker unless its heartbeat has timed out. */
  living(clusterName: string, brokerName: string, brokerId: number, nowMs: number): LiveBroker | undefined {
    const broker = this.#brokers.get(keyOf(clusterName, brokerName, brokerId));
    return broker !== undefined && broker.lastMs + broker.timeoutMs >= nowMs ? broker : undefined;
  }

  counts(nowMs: number): { readonly clusterName: string; readonly brokerName: string; readonly count: number }[] {
    const living = [...this.#brokers.values()].filter(({ lastMs, timeoutMs }) => lastMs + timeoutMs >= nowMs);
    const sets = Map.groupBy(living, ({ clusterName, brokerName }) => JSON.stringify([clusterName, brokerName]));
    return [...sets.values()].map((brokers) => {
      const [{ clusterName, brokerName }] = brokers as [LiveBroker];
      return { clusterName, brokerName, count: brokers.length };
    });
  }

  /** The earliest time at which a broker expires without further heartbeats, or null if there are no brokers. */
  get nextExpiryMs(): number | null {
    let next: number | null = null;
    for (const { lastMs, timeoutMs } of this.#brokers.values()) {
      if (next === null || lastMs + timeoutMs < next) next = lastMs + timeoutMs;
    }
    return next === null ? null : next + 1;
  }

  expire(nowMs: number): LiveBroker[] {
    return this.#remove(({ lastMs, timeoutMs }) => lastMs + timeoutMs < nowMs);
  }

  /** Removes and returns the brokers whose newest connection is `connection`. */
  closed(connection: Connection): LiveBroker[] {
    return this.#remove((broker) => broker.connection === connection);
  }

  #remove(wanted: (broker: LiveBroker) => boolean): LiveBroker[] {
    const removed: LiveBroker[] = [];
    for (const [key, broker] of this.#brokers) {
      if (!wanted(broker)) continue;
      this.#brokers.delete(key);
      removed.push(broker);
    }
    return removed;
  }
}

function keyOf(clusterName: string, brokerName: string, brokerId: number): string {
  return JSON.stringify([clusterName, brokerName, brokerId]);
}
