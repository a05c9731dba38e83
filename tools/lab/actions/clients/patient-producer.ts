import { until } from '../../../base/waiting/until.ts';
import { ScenarioError } from '../../../base/errors.ts';
import { conclusiveStreak } from '../../judge/invariants/sends.ts';
import type { BackgroundProducer } from '../../traffic/background-producer.ts';
import type { Trial } from '../../trial/trial.ts';

const name = 'unhurried';
const sendMsgTimeout = 30_000;
/** The limit of sends in flight. It is high enough for the producer to keep sending until its first send times out. */
const window = 2_000;

/**
 * A producer with a long send timeout, so that it receives responses that a fault has delayed. The ledger records its
 * sends.
 */
export class LongTimeoutProducer {
  readonly #trial: Trial;
  #producer: BackgroundProducer | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async start(): Promise<void> {
    const producer = await this.#trial.traffic.startExtraProducer({ name, sendMsgTimeout, window });
    this.#producer = producer;
    await until(
      'the patient producer gets acknowledgements',
      () => producer.acknowledged,
      (count) => count >= conclusiveStreak,
      this.#trial.within('switch'),
    );
  }

  /** Waits for the acknowledgement of a send that was in flight at `atMs`. */
  async awaitAcknowledgedAfter(atMs: number): Promise<void> {
    if (this.#producer === null) throw new ScenarioError('No earlier step starts a patient producer.');
    const isAcknowledged = () =>
      this.#trial.traffic.ledger.attempts.some(
        ({ producer, outcome, sentMs, answeredMs }) =>
          producer === name && outcome === 'SEND_OK' && sentMs < atMs && answeredMs >= atMs,
      );
    await until('a waiting send is acknowledged', isAcknowledged, Boolean, this.#trial.within('switch'));
  }

  /** Stops sending, and resolves when the sends in flight have ended. */
  async stop(): Promise<void> {
    await this.#producer?.stop();
  }
}
