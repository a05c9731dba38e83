import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { addressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { drainAs } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { createSingleQueue, sendAndReplicate, singleQueueTopic } from '../replication/copied-queue.ts';
import { checkArrival } from './arrival.ts';

/** More messages than a broker has threads for delivering timer messages. */
const bodies = Array.from({ length: 8 }, (_, i) => `timer-${i}`);
/** Time for the slave to copy them, and for the next steps to stop the master. */
const delayMs = 10_000;
/** Longer than the retries that a broker makes for one message. */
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
    const properties = { TIMER_DELIVER_MS: String(this.#dueMs) };
    await sendAndReplicate(
      this.#trial,
      bodies.map((body) => ({ body: Buffer.from(body), properties })),
    );
    for (const body of bodies) noteAcknowledged(this.#trial.options.evidenceFolder, body);
  }

  async becomeOverdue(): Promise<void> {
    if (this.#trial.faults.lostMaster.doneMs >= this.#dueMs)
      throw new Inconclusive('The timer messages were due before the master was lost.');
    const isOverdue = (nowMs: number) => nowMs > this.#dueMs + overdueMs;
    await until('the timer messages are overdue', Date.now, isOverdue, { deadlineMs: 2 * (delayMs + overdueMs) });
  }

  async assertArriveOnceAt(other: PlannedServer): Promise<void> {
    const { operator, options } = this.#trial;
    let lastRead: string[] | null = null;
    const from = {
      topic: singleQueueTopic,
      brokerName: other.member!.group.group,
      address: addressOf(other),
      consumer: 'timers',
    };
    const poll = async () => {
      const stored = await drainAs(({ body }) => Buffer.from(body).toString(), operator, from);
      lastRead = stored;
      return { arrived: bodies.filter((body) => stored.includes(body)).length, stored: stored.length };
    };
    const wait = until(
      `${other.name} has every timer message once`,
      poll,
      ({ arrived, stored }) => arrived === bodies.length && stored === arrived,
      { ...this.#trial.within('switch'), id: 'timers-forwarded' },
      ({ arrived, stored }) => ({
        seen: `it had ${arrived} of ${bodies.length}, and ${stored - arrived} duplicates`,
        fields: { arrived: String(arrived) },
      }),
    );
    assertNoViolations(
      await checkArrival(
        options.evidenceFolder,
        [{ kind: 'timer', sent: bodies.map((key) => ({ key })) }],
        wait,
        () => lastRead,
      ),
      options.evidenceFolder,
    );
  }
}
