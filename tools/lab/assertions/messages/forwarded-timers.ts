import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { drainBrokerAs } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { createSingleQueue, sendAndReplicate, singleQueueTopic } from '../replication/copied-queue.ts';
import { delayByTimer } from '../../traffic/sender.ts';
import { arrivalEvidence } from '../../judge/history/messages-reading.ts';
import { deliveryWithStoreTime } from '../../traffic/deliveries.ts';

/** The keys of the timer messages. There are more of them than a broker has threads for delivering timer messages. */
const keys = Array.from({ length: 8 }, (_, i) => `timer-${i}`);
/**
 * The delay of the timer messages. It leaves time for the slave to copy them, and for the next steps to stop the
 * master.
 */
const delayMs = 10_000;
/** How long to wait after the messages are due. It is longer than the retries that a broker makes for one message. */
const overdueMs = 3_000;

/** Timer messages that become due while their group has no master, and that its slave must forward to another group. */
export class ForwardedTimers {
  readonly #trial: Trial;
  #dueMs = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async send(): Promise<void> {
    await createSingleQueue(this.#trial);
    this.#dueMs = Date.now() + delayMs;
    await sendAndReplicate(this.#trial, keys, delayByTimer(this.#dueMs).properties);
    for (const key of keys) noteAcknowledged(this.#trial.options.evidenceFolder, key);
  }

  async becomeOverdue(): Promise<void> {
    if (this.#trial.faults.lostMaster.doneMs >= this.#dueMs)
      throw new Inconclusive('The timer messages were due before the master was lost.');
    const isOverdue = (nowMs: number) => nowMs > this.#dueMs + overdueMs;
    await until('the timer messages are overdue', Date.now, isOverdue, { deadlineMs: 2 * (delayMs + overdueMs) });
  }

  async assertArriveOnceAt(other: PlannedServer): Promise<void> {
    const { operator, options, history } = this.#trial;
    const from = {
      topic: singleQueueTopic,
      brokerName: other.member!.group.group,
      address: plannedAddress(other),
      consumer: 'timers',
    };
    const sends = keys.map((key) => ({ key, dueMs: this.#dueMs }));
    const read = async () =>
      arrivalEvidence(sends, await drainBrokerAs(deliveryWithStoreTime, operator, from), 'timer');
    const deadline = { ...this.#trial.within('switch'), id: 'timers-forwarded' };
    assertNoViolations(
      await history.awaitMessages(`${other.name} has every timer message`, read, deadline),
      options.evidenceFolder,
    );
  }
}
