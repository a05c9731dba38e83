import { messagesWithOffsets } from '../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';

/** Hands the store of a stopped broker to another broker. */
export class StoreHandover {
  readonly #trial: Trial;
  #written: readonly string[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Stops the first broker cleanly, and starts the second one on its store. */
  async handOver(): Promise<void> {
    const { cluster, options, replicas, traffic } = this.#trial;
    const [writer] = replicas as [PlannedServer];
    await traffic.stopProducing();
    this.#written = await messagesWithOffsets(this.#trial, writer);
    await traffic.stop();
    await cluster.process(writer.name).stop(options.profile.deadlines.stop);
    await cluster.mend(this.#reader);
  }

  /** Asserts that the second broker returns the same messages as the first. */
  async assertSameMessages(): Promise<void> {
    const same = (places: readonly string[]) => JSON.stringify(places) === JSON.stringify(this.#written);
    const look = () => messagesWithOffsets(this.#trial, this.#reader);
    const what = 'the second broker returns the messages of the store';
    const { length } = await until(what, look, same, this.#trial.within('online'));
    this.#trial.observe('read', length, `${this.#reader.target.name} returns the same ${length} messages`);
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
