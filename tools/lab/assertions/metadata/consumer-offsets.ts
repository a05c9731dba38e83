import type { ConsumerOffsets } from '../../../../reference-impl/client/offset-calls.ts';
import { offsetCopyMs } from '../../judge/invariants/consumer-offsets.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { listText } from '../../../base/text/list.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

/** From release 5 on, a slave with a fixed role copies its master's tables once a minute. */
const fixedRoleCopyMs = 60_000;

export async function awaitOffsetsOnSlaves(
  trial: Trial,
  what: string,
  accept: (offsets: ConsumerOffsets) => boolean,
): Promise<void> {
  const slaves = await trial.slaves();
  const poll = () => Promise.all(slaves.map((slave) => trial.operator.consumerOffsets(plannedAddress(slave))));
  const copyMs = trial.mode === 'fixed' ? fixedRoleCopyMs : offsetCopyMs();
  const deadlineMs = copyMs + trial.within('switch').deadlineMs;
  const describe = (tables: readonly ConsumerOffsets[]) =>
    `the offsets of ${listText(slaves.filter((_, i) => !accept(tables[i]!)).map(({ name }) => name))} did not have it`;
  const deadline = { deadlineMs, id: 'slaves-have-offsets' };
  await until(`every slave has ${what}`, poll, (tables) => tables.every(accept), deadline, describe);
}
