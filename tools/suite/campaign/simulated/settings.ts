// Which of a user's settings a simulated server can have.
import { brokerFileKeys } from '../../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../../reference-impl/config/controller.ts';
import type { KeyTable } from '../../../../reference-impl/config/key-table.ts';
import { recoveryDeadlineMs } from '../../../lab/judge/recovery.ts';
import { simulatedStoreSettings } from './layout.ts';
import { canCopySetting } from '../../../lab/user-cluster/scenario-copy.ts';
import { unsimulatableFeature } from '../../../lab/host/simulated/targets.ts';

const keys: KeyTable = { ...controllerFileKeys, ...brokerFileKeys };

/**
 * Settings that a simulation cannot take from the user, because they need native code or accounts, or are assigned by
 * the simulator.
 */
const unsuitable =
  /^(useEpollNativeSelector|aclEnable|auth\w+Enabled|controllerType|jRaft\w+|slaveReadEnable|asyncLearner)$/;
const duration = /(Interval|Period|Timeout)(Ms|Mills|Millis)?$|NotCatchup$/i;

export function needsRocksDb(key: string, value: string): boolean {
  return unsimulatableFeature(key, value) === 'RocksDB';
}

export function isSimulatedSetting(key: string, value: string): boolean {
  if (/[\r\n\\]/.test(value)) return false;
  // Reject long intervals and timeouts, with which even a healthy group would miss the deadline of a check.
  if (duration.test(key) && Number(value) > recoveryDeadlineMs / 3) return false;
  return (
    canCopySetting(key, keys[key]?.kind, value) &&
    !unsuitable.test(key) &&
    !(key in simulatedStoreSettings) &&
    unsimulatableFeature(key, value) === undefined
  );
}
