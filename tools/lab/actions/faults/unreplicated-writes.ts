import type { EpochEntry } from '../../../../reference-impl/client/broker-calls.ts';
import { fetchEpochHistories, logFolder, type ReplicaHistory } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { appendTornRecord } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault } from './faults.ts';

/**
 * The text of the step that makes the master write unreplicated messages. It is the prerequisite of the steps that
 * expect a truncation.
 */
export const unreplicatedWritesStep = 'the master writes 16 KiB';

const partBytes = 16 * 1024;

/** Tracks messages that only the master has, and their truncation after a failover. */
export class UnreplicatedWrites {
  readonly #trial: Trial;
  #end = 0;
  #epoch = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async grow(bytes: number): Promise<void> {
    if (this.#trial.uncheckedSources.length === 0) this.#trial.traffic.assertProducing();
    const master = await this.#trial.master();
    const read = async () => (await fetchEpochHistories(this.#trial, [master]))[0]!;
    const look = async () => {
      if (this.#trial.hasTraffic) await this.#trial.traffic.burst();
      return await read();
    };
    let seen = await read();
    // The lab's own traffic sets the pace, so the deadline applies to each part, and not to the whole.
    for (const end = seen.maxOffset + bytes; seen.maxOffset < end;) {
      const from = seen.maxOffset;
      seen = await until(
        `the log of ${master.name} grows`,
        look,
        ({ maxOffset }) => maxOffset >= Math.min(end, from + partBytes),
        this.#trial.within('online'),
        ({ maxOffset }) => `it grew by ${maxOffset - from} bytes`,
      );
    }
    this.#note(seen);
  }

  async awaitMasterAhead(): Promise<void> {
    const servers = [await this.#trial.master(), ...(await this.#trial.slaves())];
    const isAhead = ([master, slave]: readonly ReplicaHistory[]) => master!.maxOffset > slave!.maxOffset;
    const look = () => fetchEpochHistories(this.#trial, servers);
    const what = 'the master has messages that its slave lacks';
    const [master] = await until(what, look, isAhead, this.#trial.within('switch'));
    this.#note(master!);
  }

  /**
   * Asserts that the next epoch starts before the end of the old master's log, which means that the old master had to
   * truncate its log.
   */
  async assertTruncated(): Promise<void> {
    const { startOffset } = await this.#nextEpoch();
    const text = `the old master truncated its log from ${this.#end} to ${startOffset}`;
    this.#trial.observe('cut', this.#end - startOffset, text);
  }

  /**
   * Kills the old master as soon as its epoch list has the new epoch, which means that it has just truncated its log.
   */
  async killAfterTruncation(server: PlannedServer): Promise<void> {
    const next = await this.#nextEpoch();
    const follows = ([history]: readonly ReplicaHistory[]) =>
      history!.epochList.some(({ epoch }) => epoch === next.epoch);
    const deadline = { ...this.#trial.within('online'), pollMs: 10 };
    const look = () => fetchEpochHistories(this.#trial, [server]);
    await until(`${server.name} is a slave in epoch ${next.epoch}`, look, follows, deadline);
    await injectFault(this.#trial, server, 'killed');
    const text = `${server.name} truncated its log from ${this.#end} to ${next.startOffset}`;
    this.#trial.observe('cut', this.#end - next.startOffset, text);
  }

  #note({ server, maxOffset, epochList }: ReplicaHistory): void {
    this.#end = maxOffset;
    this.#epoch = epochList.at(-1)!.epoch;
    this.#trial.observe('alone', maxOffset, `${server.name} has the log up to ${maxOffset}, epoch ${this.#epoch}`);
  }

  /**
   * The first epoch after the one with the unreplicated writes. Throws `Inconclusive` if there was nothing to truncate.
   */
  async #nextEpoch(): Promise<EpochEntry> {
    const [{ epochList }] = (await fetchEpochHistories(this.#trial, [await this.#trial.master()])) as [ReplicaHistory];
    const next = epochList.find(({ epoch }) => epoch > this.#epoch);
    if (next === undefined || next.startOffset >= this.#end)
      throw new Inconclusive(
        `The old master had nothing to truncate: the next epoch starts at ${next?.startOffset}, at or after its log end.`,
      );
    return next;
  }
}

/** Appends half a message to the log of a killed replica. Throws `Inconclusive` if the file has no room for it. */
export function appendHalfMessage(trial: Trial, server: PlannedServer): void {
  const bytes = appendTornRecord(logFolder(trial, server));
  if (bytes === 0) throw new Inconclusive(`The last file of ${server.name} has no room for half a message.`);
  trial.observe('torn', bytes, `the log of ${server.name} ends with ${bytes} bytes of a message`);
}
