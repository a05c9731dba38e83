import { messagesWithOffsets } from '../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { LedgerCheck } from '../assertions/messages/ledger-check.ts';
import { assertNoViolations } from '../run/violations.ts';
import { drainBroker } from '../traffic/drain.ts';
import type { Trial } from '../trial/trial.ts';
import { arrivalEvidence } from '../judge/history/messages-reading.ts';

export class StoreHandover {
  readonly #trial: Trial;
  #written: readonly string[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async handOver(): Promise<void> {
    const { cluster, options, replicas, traffic } = this.#trial;
    const writer = replicas[0]!;
    await traffic.stopProducing();
    this.#written = await messagesWithOffsets(this.#trial, writer);
    await traffic.stop();
    await cluster.process(writer.name).stop(options.profile.deadlines.stop);
    await cluster.mend(this.#reader);
  }

  async assertSameMessages(): Promise<void> {
    const same = (places: readonly string[]) => JSON.stringify(places) === JSON.stringify(this.#written);
    const look = () => messagesWithOffsets(this.#trial, this.#reader);
    const what = 'the second broker returns the messages of the store';
    const { length } = await until(what, look, same, this.#trial.within('online'));
    this.#trial.observe('read', length, `${this.#reader.target.name} returns the same ${length} messages`);
    await this.#assertNoLoss();
  }

  /**
   * Asserts that the second broker has every acknowledged message. The final audit cannot check this, because the first
   * broker no longer has its store.
   */
  async #assertNoLoss(): Promise<void> {
    const { cluster, operator, traffic, group, options } = this.#trial;
    const from = {
      topic: traffic.topic,
      brokerName: group,
      address: cluster.addressOf(this.#reader),
      consumer: 'verdict',
    };
    const served = await drainBroker(operator, from);
    const { violations } = this.#trial.history.record({
      ...arrivalEvidence(traffic.ledger.attempts, served),
      wait: 'full',
    });
    this.#trial.with(LedgerCheck).markChecked();
    assertNoViolations(violations, options.evidenceFolder);
  }

  get #reader(): PlannedServer {
    const { servers } = this.#trial.cluster.plan;
    const reader = servers.find(({ member }) => member !== null && member.group.group !== this.#trial.group);
    if (reader === undefined)
      throw new ScenarioError(
        'This step needs a second broker for the store: start with "a DLedger broker of the …, with traffic".',
      );
    return reader;
  }
}
