import type { Operator } from '../../../../reference-impl/client/operator.ts';
import type { PoppedMessage } from '../../../../reference-impl/client/pop-calls.ts';
import { until } from '../../../base/waiting/until.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import { followUp, type FollowUpKind, type FollowUpRow } from './follow-up.ts';
import { pop } from './pop.ts';

const invisibleTime = 20_000;

export async function acknowledgePopped(
  operator: Operator,
  { address, consumerGroup }: { readonly address: string; readonly consumerGroup: string },
  popped: PoppedMessage,
): Promise<FollowUpRow> {
  const about = { what: 'acknowledged', key: messageLedgerKey(popped.message), address } as const;
  const row = await followUp(about, () => operator.ack(address, consumerGroup, popped));
  // After a failure the message may or may not be redelivered, so the acknowledgement is recorded as too late.
  return { ...row, untilMs: row.outcome === 'SEND_OK' ? popped.popTime + popped.invisibleTime : 0 };
}

export const popAcknowledgement: FollowUpKind = {
  exception: 'a broker delivers the message again if its acknowledgement is lost',
  needsRelease5: true,
  unusableWith: (broker) => pop.unusableWith!(broker),
  async tryOn(broker) {
    const { operator, address, brokerName, topic } = broker;
    const request = {
      consumerGroup: 'GID_switchlab_pop',
      topic,
      brokerName,
      maxMsgNums: 1,
      invisibleTime,
      pollTime: 500,
    };
    await broker.send({});
    const take = () => operator.pop(address, request);
    const [popped] = await until('a message can be popped', take, ({ length }) => length > 0, {
      deadlineMs: invisibleTime,
    });
    return await acknowledgePopped(operator, { ...request, address }, popped!);
  },
};
