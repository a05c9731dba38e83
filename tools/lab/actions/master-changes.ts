import type { BrokerEpochs } from '../../../reference-impl/client/broker-calls.ts';
import { electMaster } from '../assertions/roles/elect-master.ts';
import { awaitFailover, awaitListedAsMaster } from '../assertions/roles/masters.ts';
import { awaitJoined } from '../assertions/roles/sync-state-set.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import { resolveServers } from '../trial/who.ts';
import { injectFault } from './faults/faults.ts';

/** One master change: the epoch that the controller assigned, and the elected replica's log end before and after. */
interface MasterChange {
  readonly server: PlannedServer;
  readonly masterEpoch: number;
  readonly endBefore: number;
  readonly endAfter: number;
}

/** Master changes requested by an operator, each completed before the next. */
export class MasterChanges {
  readonly #trial: Trial;
  readonly #changes: MasterChange[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async electUnderTraffic(times: number): Promise<void> {
    for (let i = 0; i < times; i++) {
      await this.#trial.traffic.awaitAcknowledged();
      await this.electIdle(1);
    }
    await this.#trial.traffic.awaitAcknowledged();
  }

  async electIdle(times: number): Promise<void> {
    for (let i = 0; i < times; i++) {
      const [next] = (await resolveServers(this.#trial, 'an electable slave')) as [PlannedServer];
      const endBefore = (await this.#epochsOf(next)).maxOffset;
      const masterEpoch = await electAndAwaitListing(this.#trial, next);
      await awaitJoined(this.#trial);
      this.#changes.push({ server: next, masterEpoch, endBefore, endAfter: (await this.#epochsOf(next)).maxOffset });
    }
  }

  async assertEpochsGrew(): Promise<void> {
    const { epochList } = await this.#epochsOf(await this.#trial.master());
    const elected = this.#changes.map(({ server, masterEpoch }) => ({ master: server.name, masterEpoch }));
    this.#trial.history.assertProbe(
      'new-epochs',
      elected.filter(({ masterEpoch }, i) => masterEpoch <= (elected[i - 1]?.masterEpoch ?? -1)),
    );
    for (const { server, masterEpoch, endBefore, endAfter } of this.#changes) {
      const entry = epochList.find(({ epoch }) => epoch === masterEpoch);
      if (entry === undefined || entry.startOffset < endBefore || entry.startOffset > endAfter) {
        const expected = `an epoch ${masterEpoch} that starts at ${server.name}'s log end, from ${endBefore} to ${endAfter}`;
        throw new ConditionFailure(`The epoch list should have ${expected}. It is ${JSON.stringify(epochList)}.`);
      }
    }
    const epochs = this.#changes.map(({ masterEpoch }) => masterEpoch).join(', ');
    this.#trial.observe('epochs', this.#changes.length, `epochs ${epochs}`);
  }

  async #epochsOf({ name }: PlannedServer): Promise<BrokerEpochs> {
    return await this.#trial.cluster.observer.epochs(name);
  }
}

/**
 * Has the controllers elect a member of the SyncStateSet; resolves with its epoch when NameServers list it as master.
 */
export async function electAndAwaitListing(trial: Trial, next: PlannedServer): Promise<number> {
  // Retry, because there may be no leader right after a controller has failed.
  const ask = () => electMaster(trial, next);
  const { masterEpoch } = await until(`${next.name} is elected`, ask, () => true, trial.within('switch'));
  await awaitListedAsMaster(trial, next);
  return masterEpoch;
}

/** Kills the master `times` times, each time waiting until it is back in sync as a slave. Works without traffic too. */
export async function killMasterRepeatedly(trial: Trial, times: number): Promise<void> {
  for (let i = 0; i < times; i++) {
    const master = await trial.master();
    await injectFault(trial, master, 'killed', true);
    if (trial.hasTraffic) await awaitFailover(trial);
    else {
      const isOther = (now: PlannedServer) => now !== master;
      await until('another replica is master', () => trial.master(), isOther, trial.within('switch'));
    }
    await trial.cluster.mend(master);
    await awaitJoined(trial);
  }
}
