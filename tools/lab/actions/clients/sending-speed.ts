import { SerializeType } from '../../../../reference-impl/remoting/types.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { until } from '../../../base/waiting/until.ts';
import { measureSends } from '../../traffic/measured-sends.ts';
import type { Trial } from '../../trial/trial.ts';

/** A separate topic, so that these sends do not affect the checks of the traffic. */
const topicName = 'SwitchlabSpeed';
const load = { bodyBytes: 1024, inFlight: 32, warmUpMs: 2_000, measureMs: 5_000 };
export const speedObservationName = 'sends a second';

export async function measureSpeed(trial: Trial): Promise<void> {
  const { cluster, operator, observe } = trial;
  const master = plannedAddress(await trial.master());
  await operator.createTopic(master, { topicName, readQueueNums: 4, writeQueueNums: 4, perm: 6 });
  const look = () => trial.routes(topicName);
  await until(
    'the topic has a route',
    look,
    (views) => views.every((view) => view.master === master),
    trial.within('online'),
  );
  const client = labClientOptions(cluster, cluster.addresses('namesrv'), 'new');
  const measured = await measureSends({ ...load, client, topic: topicName, serializeType: SerializeType.ROCKETMQ });
  const speed = Math.round(measured.acknowledgedPerSecond);
  observe(speedObservationName, speed, `${speed} sends per second were acknowledged, with ${load.inFlight} in flight`);
}
