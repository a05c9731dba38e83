import type { Release } from '../../../reference-impl/base/release.ts';
import type { Destination } from '../../../reference-impl/client/producer.ts';
import { clientOptions } from '../cluster/client-options.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { type SendOrder, type SentRequest, Sender } from '../traffic/sender.ts';
import type { Trial } from './trial.ts';

/** Longer than a master waits for its disk or its slaves by default, so that its own answer is seen. */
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
    queue: Pick<Destination, 'topic' | 'queueId'>,
    order: Omit<SendOrder, 'to'>,
  ): Promise<SentRequest> {
    const { cluster } = this.#trial;
    const { release } = server.target;
    const sender = (this.#senders[release] ??= new Sender({
      client: clientOptions(cluster, cluster.addresses('namesrv'), release),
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
