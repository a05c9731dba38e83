import { seededRandom } from '../../../reference-impl/base/random.ts';
import type { Producer } from '../../../reference-impl/client/producer.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { AnsweredStep } from '../judge/invariants/revoked.ts';
import { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import { LineFile } from './line-file.ts';
import type { PendingOptions } from './pending-options.ts';
import type { RepeatableRequest } from './pending-traffic.ts';
import { atFixedRate } from './loops.ts';

const keptMax = 200;

/**
 * The shared parts of pending traffic: the send loop and the log of steps. `resources` is disposed of with the traffic.
 */
export function pendingSends<Step extends AnsweredStep>(options: PendingOptions) {
  const { topic, run, seed, perSecond, file } = options;
  const succeeded: RepeatableRequest[] = [];
  const random = seededRandom(seed);
  const steps: Step[] = [];
  const lines = new LineFile(file);
  const resources = new AsyncDisposableStack();
  resources.defer(() => lines.close());
  let started = 0;
  return {
    random,
    steps,
    resources,

    /** Keeps a request that has succeeded, so that it can be repeated. */
    keep: (request: RepeatableRequest) => {
      if (succeeded.push(request) > keptMax) succeeded.shift();
    },
    note: (step: Step) => {
      steps.push(step);
      lines.append(step);
    },
    /** Starts calling `send` with new keys and random queues. */
    begin: (producer: Pick<Producer, 'publishQueues'>, send: (queue: MessageQueue, key: string) => Promise<void>) => {
      const sending = atFixedRate(perSecond, async () => {
        const queues = await producer.publishQueues(topic);
        const queue = queues[random.int(queues.length)];
        if (queue !== undefined) await send(queue, `${run}-${started++}`);
      });
      resources.defer(() => sending.stop());
      return { succeeded, stopSending: () => sending.stop(), [Symbol.asyncDispose]: () => resources.disposeAsync() };
    },
  };
}
