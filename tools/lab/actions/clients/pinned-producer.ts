import { setTimeout as delay } from 'node:timers/promises';
import { createAddressBook } from '../../../../reference-impl/base/address.ts';
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import { recoveryTimeLimitMs } from '../../assertions/messages/outage-times.ts';
import { lastFaultMs } from '../../assertions/messages/site-writes.ts';
import type { SendAttempt } from '../../judge/history/ledger.ts';
import { isOutcomeStreak, conclusiveStreak, sentAfterFault } from '../../judge/invariants/sends.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import type { BackgroundProducer } from '../../traffic/background-producer.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';

/** The default of `pollNameServerInterval` in Apache's clients. */
const stockRoutePollMs = 30_000;
const pollMs = 500;

/**
 * A producer that sends to one replica regardless of the routes, like one that has missed a failover. Its sends go into
 * the trial's ledger.
 */
export class PinnedProducer implements AsyncDisposable {
  readonly #trial: Trial;
  #producer: BackgroundProducer | null = null;
  #server: PlannedServer | null = null;
  /** The producer's name. It is part of each message key, so every new producer needs a different name. */
  #name = 'pinned';
  #count = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Starts sending to this replica, and resolves when it has acknowledged some messages. */
  async pinTo(server: PlannedServer): Promise<void> {
    const { cluster, traffic, group } = this.#trial;
    this.#server = server;
    if (this.#count++ > 0) this.#name = `pinned${this.#count}`;
    // Map every replica's address to the same server.
    const onlyOne = cluster
      .replicas(group)
      .map((replica) => [plannedAddress(replica), server.ports[0].listens] as const);
    const client = {
      ...labClientOptions(cluster, cluster.addresses('namesrv'), 'new'),
      addressBook: createAddressBook(Object.fromEntries(onlyOne)),
    };
    const producer = await traffic.startExtraProducer({ name: this.#name, client, rate: 50 });
    this.#producer = producer;
    const enough = (acknowledged: number) => acknowledged >= conclusiveStreak;
    const look = () => producer.acknowledged;
    await until(
      'the old master acknowledges sends from the producer pinned to it',
      look,
      enough,
      this.#trial.within('switch'),
    );
  }

  /**
   * Asserts that the replica neither acknowledges nor delivers messages sent after `sinceMs`. It may store or refuse
   * them.
   */
  async assertNothingConfirmed(sinceMs: number): Promise<void> {
    const answered = () => this.#since(sinceMs).filter(({ outcome }) => outcome !== 'SEND_OK');
    const enough = (rows: readonly SendAttempt[]) => rows.length >= conclusiveStreak;
    const deadline = { ...this.#trial.within('switch'), id: 'old-master-withholds-acknowledgement' };
    const rows = await this.#withoutAcknowledgement(
      sinceMs,
      until('it responds without an acknowledgement', answered, enough, deadline),
    );
    const { operator, traffic, group } = this.#trial;
    const from = {
      topic: traffic.topic,
      brokerName: group,
      address: plannedAddress(this.#server!),
      consumer: this.#name,
    };
    const drained = drainBroker(operator, from).catch((thrown: unknown) => {
      // A broker that has fenced itself refuses pulls too.
      if (thrown instanceof RefusedError) return [];
      throw thrown;
    });
    const given = new Set((await this.#withoutAcknowledgement(sinceMs, drained)).map(({ key }) => key));
    const early = rows.find(({ key }) => given.has(key));
    if (early)
      throw new ConditionFailure(
        `The old master delivered message ${early.key} to a consumer, although no other replica has it.`,
      );
  }

  async assertRefused(sinceMs: number): Promise<void> {
    const look = () => this.#since(sinceMs).slice(-conclusiveStreak);
    const all = (rows: readonly SendAttempt[]) => isOutcomeStreak(rows, 'refused');
    const [row] = await this.#withoutAcknowledgement(
      sinceMs,
      until('the old master refuses sends', look, all, this.#trial.within('switch')),
    );
    this.#trial.observe('refused', row!.code ?? 0, `the old master refuses sends with ${row!.code}: ${row!.remark}`);
  }

  nothingIsAcknowledged(sinceMs: number): void {
    const row = this.#since(sinceMs).find(({ outcome }) => outcome === 'SEND_OK');
    if (row)
      throw new ConditionFailure(`${row.key} was acknowledged by the old master.`, {
        id: 'old-master-acknowledges-nothing',
      });
  }

  /**
   * Keeps sending until a stock client would have fetched the route of the next master, and then stops. If the latest
   * fault brings no other master, it stops when the group should have recovered.
   */
  async stopAfterRouteRefresh(): Promise<void> {
    const { cluster, group } = this.#trial;
    const faultMs = lastFaultMs(this.#trial);
    const limitMs = faultMs + recoveryTimeLimitMs(this.#trial);
    const stopMs = () => {
      const newRoute = cluster.observer.history
        .filter((event) => event.kind === 'route')
        .filter((route) => route.group === group && route.atMs > faultMs)
        .find(({ master }) => master !== null && master !== this.#server!.name);
      return newRoute === undefined ? limitMs : newRoute.atMs + stockRoutePollMs;
    };
    while (Date.now() < stopMs()) await delay(pollMs);
    await this.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async stop(): Promise<void> {
    await this.#producer?.stop();
    this.#producer = null;
  }

  /** An acknowledgement outranks the wait's own failure, because load can excuse only a missed deadline. */
  #withoutAcknowledgement<T>(sinceMs: number, wait: Promise<T>): Promise<T> {
    return wait.finally(() => this.nothingIsAcknowledged(sinceMs));
  }

  #since(sinceMs: number): SendAttempt[] {
    return sentAfterFault(this.#trial.traffic.ledger.attempts, sinceMs).filter(
      ({ producer }) => producer === this.#name,
    );
  }
}
