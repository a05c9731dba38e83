import type { BackgroundProducer } from '../../traffic/background-producer.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

const bodyBytes = 4096;
/** `start` resolves once this many bytes are acknowledged. */
const firstBytes = 1024 * 1024;

/**
 * An extra producer that sends large messages as fast as the master accepts them. Its sends go into the trial's ledger.
 */
export class LargeMessages {
  readonly #trial: Trial;
  #producer: BackgroundProducer | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async start(): Promise<void> {
    const rate = Number.POSITIVE_INFINITY;
    this.#producer = await this.#trial.traffic.startExtraProducer({ name: 'load', rate, bodyBytes });
    const look = () => (this.#producer?.acknowledged ?? 0) * bodyBytes;
    const enough = (bytes: number) => bytes >= firstBytes;
    await until(`${firstBytes} bytes are acknowledged`, look, enough, this.#trial.within('online'));
  }

  async stop(): Promise<void> {
    await this.#producer?.stop();
  }
}
