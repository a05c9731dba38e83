import type { BackgroundProducer } from '../../traffic/background-producer.ts';
import { until } from '../../../base/waiting/until.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { observeBacklog } from '../../assertions/roles/backlog-fields.ts';
import type { Trial } from '../../trial/trial.ts';

const bodyBytes = 4096;
/** `start` resolves once this many bytes are acknowledged. */
const firstBytes = 1024 * 1024;
/** Few large sends build a backlog sooner, and cost less to check, than many small ones. */
const backlogBodyBytes = 256 * 1024;
const backlogPartBytes = 16 * backlogBodyBytes;

/**
 * An extra producer that sends large messages as fast as the master accepts them. Its sends go into the trial's ledger.
 */
export class LargeMessages {
  readonly #trial: Trial;
  #producer: BackgroundProducer | null = null;
  #backlogs = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async start(): Promise<void> {
    const rate = Number.POSITIVE_INFINITY;
    this.#producer = await this.#trial.traffic.startExtraProducer({ name: 'load', rate, bodyBytes });
    await this.#awaitAcknowledged(this.#producer, bodyBytes, firstBytes);
  }

  /**
   * Sends until the master cannot write to a lagging slave's socket, or has given that slave up. No fixed amount would
   * do, because the kernel lets the buffers of a busy connection grow to tens of megabytes.
   */
  async fillSocketBuffers(): Promise<void> {
    const sendMore = async () => {
      await this.#sendBacklogPart();
      return await observeBacklog(this.#trial);
    };
    const isFull = ({ backlog }: FailureFields) => backlog !== 'sent';
    await until("a slave's socket buffers are full", sendMore, isFull, this.#trial.within('online'));
    // A slave that still copies would soon make room for a small rest.
    await this.#sendBacklogPart();
  }

  async #sendBacklogPart(): Promise<void> {
    await using producer = await this.#trial.traffic.startExtraProducer({
      name: `backlog${++this.#backlogs}`,
      rate: Number.POSITIVE_INFINITY,
      window: 2,
      bodyBytes: backlogBodyBytes,
    });
    await this.#awaitAcknowledged(producer, backlogBodyBytes, backlogPartBytes);
  }

  async stop(): Promise<void> {
    await this.#producer?.stop();
  }

  async #awaitAcknowledged(producer: BackgroundProducer, bytesEach: number, wanted: number): Promise<void> {
    const look = () => producer.acknowledged * bytesEach;
    await until(`${wanted} bytes are acknowledged`, look, (bytes) => bytes >= wanted, this.#trial.within('online'));
  }
}
