import type { Release } from '../../../reference-impl/base/release.ts';
import type { SendDestination } from '../../../reference-impl/client/producer.ts';
import { labClientOptions } from '../cluster/client-options.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { type SendSpec, type SendRequestResult, Sender } from '../traffic/sender.ts';
import type { Trial } from './trial.ts';

/**
 * The send timeout. It is longer than a master waits by default for its disk or its slaves, so that the master's
 * response arrives before the client gives up.
 */
const sendMsgTimeout = 8_000;

/** Sends to a given broker of a trial, whatever the routes say. */
export class DirectSender implements AsyncDisposable {
  readonly #trial: Trial;
  readonly #senders: Partial<Record<Release, Sender>> = {};

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async send(
    server: PlannedServer,
    queue: Pick<SendDestination, 'topic' | 'queueId'>,
    order: Omit<SendSpec, 'to'>,
  ): Promise<SendRequestResult> {
    const { cluster } = this.#trial;
    const { release } = server.target;
    const sender = (this.#senders[release] ??= new Sender({
      client: labClientOptions(cluster, cluster.addresses('namesrv'), release),
      name: 'direct',
      otherwise: 'COMMIT_MESSAGE',
      sendMsgTimeout,
    }));
    return await sender.send({
      ...order,
      to: { ...queue, brokerName: server.member!.group.group, address: cluster.addressOf(server) },
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(Object.values(this.#senders).map((sender) => sender[Symbol.asyncDispose]()));
  }
}
