import type { Operator } from '../../../../reference-impl/client/operator.ts';
import type { FailedMessage } from '../../../../reference-impl/client/send-calls.ts';
import { physicalOffsetOf } from '../../judge/history/ledger.ts';
import { followUp, type FollowUpKind, type FollowUpRow } from './follow-up.ts';

/** Sends a message back to its broker for a retry. If that fails, Apache's consumers keep the message themselves. */
export function sendMessageBack(
  operator: Operator,
  address: string,
  { key, ...failed }: FailedMessage & { readonly key: string },
): Promise<FollowUpRow> {
  return followUp({ what: 'failed', key, address }, () => operator.sendBack(address, failed));
}

export const sendBack: FollowUpKind = {
  exception: "Apache's brokers accept it without waiting for a replica (sent-back-message-not-replicated)",
  async tryOn(broker) {
    const sent = (await broker.send({})).rows[0]!;
    const failed = { consumerGroup: 'GID_switchlab_writes', physicalOffset: physicalOffsetOf(sent), delayLevel: 1 };
    return await sendMessageBack(broker.operator, broker.address, { ...failed, key: sent.key });
  },
};
