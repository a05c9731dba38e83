// Which of a user's settings a simulated server can have.
import { brokerFileKeys } from '../../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../../reference-impl/config/controller.ts';
import type { KeyTable } from '../../../../reference-impl/config/key-table.ts';
import { recoveryMs } from '../../../lab/judge/recovery.ts';
import { simulatedSizes } from './layout.ts';
import { canKeep } from '../../../lab/user-cluster/scenario-copy.ts';
import { unsimulatedPart } from '../../../lab/host/simulated/targets.ts';

const keys: KeyTable = { ...controllerFileKeys, ...brokerFileKeys };

/** These need native code or accounts, or are assigned by the simulator. */
const unsuitable =
  /^(useEpollNativeSelector|aclEnable|auth\w+Enabled|controllerType|jRaft\w+|slaveReadEnable|asyncLearner)$/;
const duration = /(Interval|Period|Timeout)(Ms|Mills|Millis)?$|NotCatchup$/i;

export function needsRocksDb(key: string, value: string): boolean {
  return unsimulatedPart(key, value) === 'RocksDB';
}

export function isSimulatedSetting(key: string, value: string): boolean {
  if (/[\r\n\\]/.test(value)) return false;
  // A healthy group would miss the deadline of a check.
  if (duration.test(key) && Number(value) > recoveryMs / 3) return false;
  return (
    canKeep(key, keys[key]?.kind, value) &&
    !unsuitable.test(key) &&
    !(key in simulatedSizes) &&
    unsimulatedPart(key, value) === undefined
  );
}
