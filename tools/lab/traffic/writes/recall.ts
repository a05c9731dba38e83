import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { delayByTimer, type SendRequestResult } from '../sender.ts';
import { followUp, type FollowUpKind, type FollowUpRow } from './follow-up.ts';
import { timer } from './timer.ts';

/** Later than any run ends, so that the recall cannot come too late. */
const farAheadMs = 3_600_000;

/** Recalls a timer message whose response had a recall handle. */
export function recallMessage(operator: Operator, { rows, outcome }: SendRequestResult): Promise<FollowUpRow> {
  const { key, topic } = rows[0]!;
  const { address, recallHandle } = outcome;
  return followUp({ what: 'recalled', key, address }, () => operator.recall(address!, topic, recallHandle!));
}

export const recall: FollowUpKind = {
  exception: "Apache's brokers report success even if a replica does not confirm it in time",
  needsRelease5: true,
  unusableWith: (broker) =>
    isSettingTrue(broker.recallMessageEnable) ? timer.unusableWith!(broker) : 'recallMessageEnable=false',
  async tryOn(broker) {
    const { properties } = delayByTimer(Date.now() + farAheadMs);
    return await recallMessage(broker.operator, await broker.send({ properties }));
  },
};
