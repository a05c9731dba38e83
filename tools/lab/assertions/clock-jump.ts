import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { clockJumpMs } from '../faults/internals.ts';
import { until } from '../../base/waiting/until.ts';
import { deliveryWithStoreTime } from '../traffic/deliveries.ts';
import { drainBrokerAs } from '../traffic/drain.ts';
import type { Trial } from '../trial/trial.ts';

/** Waits until a broker whose clock has jumped ahead stores messages with future timestamps. */
export async function assertStoreTimeAhead(trial: Trial, server: PlannedServer): Promise<void> {
  const { operator, traffic, group } = trial;
  const from = { topic: traffic.topic, brokerName: group, address: plannedAddress(server), consumer: 'clock' };
  const aheadMs = async () => {
    const times = (await drainBrokerAs(deliveryWithStoreTime, operator, from)).map(({ storedMs }) => storedMs);
    return Math.max(...times) - Date.now();
  };
  const isItsTime = (ms: number) => ms > clockJumpMs / 2;
  const newestMs = await until(
    `${server.name} stores messages with a future timestamp`,
    aheadMs,
    isItsTime,
    trial.within('switch'),
    (ms) =>
      Number.isFinite(ms)
        ? `its newest message was ${ms} ms ahead, after a clock jump of ${clockJumpMs} ms`
        : 'it returned no message',
  );
  trial.observe('clock', newestMs, `${server.name} stored a message with a timestamp ${newestMs} ms in the future`);
}
