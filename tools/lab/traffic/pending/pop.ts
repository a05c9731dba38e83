import type { PoppedMessage } from '../../../../reference-impl/client/pop-calls.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';
import { startLoop } from '../loops.ts';
import { keyAndAlteration } from '../deliveries.ts';
import { popFromEachMaster } from '../pop-consumer.ts';
import type { ServingBroker } from '../workload/served-queues.ts';
import type { MessageFollowUp } from '../../judge/history/ledger.ts';
import { acknowledgePopped } from '../writes/pop-acknowledgement.ts';

const invisibleMs = 2_000;
/**
 * The invisible time that the consumer sets when it extends one. Brokers redeliver up to 5 s late, so a message whose
 * extension was lost is still redelivered before this time has passed.
 */
const extendedInvisibleMs = 8_000;
const pauseMs = 25;

/**
 * Sends messages and consumes them by POP, also during faults. Half are acknowledged immediately. The rest, some with
 * an extended invisible time, are acknowledged when they are redelivered.
 */
export function startBackgroundPop(options: PendingTrafficOptions): PendingTraffic {
  const { topic } = options;
  const { random, resources, operator, note, received, send, begin, keep } = createPendingClients(options);
  const consumerGroup = `CG_${topic}`;

  async function consume(popped: PoppedMessage, { address }: ServingBroker): Promise<void> {
    received(keyAndAlteration(popped.message));
    note({ ...popLeaseEvent(popped), address });
    const fate = popped.message.reconsumeTimes > 0 ? 0 : random.int(4);
    if (fate === 3) return;
    const seen = keyAndLeaseEnd(popped);
    if (fate === 2) {
      // Without a response, either the old or the new invisible time may apply.
      const next = await operator
        .changeInvisibleTime(address, consumerGroup, popped, extendedInvisibleMs)
        .catch(ignoreUnlessLabBug);
      if (next === null) return;
      note({ what: 'hidden', ...keyAndLeaseEnd(next), address, atMs: next.popTime });
      keep(async (master) => {
        note({ what: 'repeated', key: seen.key, atMs: Date.now() });
        await operator.changeInvisibleTime(master, consumerGroup, popped, extendedInvisibleMs);
      });
      return;
    }
    const row = await acknowledgePopped(operator, { address, consumerGroup }, popped);
    note(row);
    if (row.outcome === 'SEND_OK') keep((master) => operator.ack(master, consumerGroup, popped));
  }

  const request = { consumerGroup, topic, maxMsgNums: 8, invisibleTime: invisibleMs, pollTime: 500 };
  const consuming = startLoop(pauseMs, (pause) => popFromEachMaster(operator, request, consume).then(pause));
  resources.defer(() => consuming.stop());
  return begin(async () => void (await send({ kind: 'pop' })));
}

export function popLeaseEvent(popped: PoppedMessage): MessageFollowUp {
  return { what: 'given', ...keyAndLeaseEnd(popped), atMs: popped.popTime };
}

function keyAndLeaseEnd({ message, popTime, invisibleTime }: PoppedMessage) {
  return { key: messageLedgerKey(message), untilMs: popTime + invisibleTime };
}
