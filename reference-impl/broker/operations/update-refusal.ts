import { applyProperties } from '../../config/apply.ts';
import { type BrokerConfig, brokerFileKeys } from '../../config/broker.ts';
import { unimplementedSettingFallback, keyUseOf } from '../../config/key-use.ts';
import type { PropertyLine } from '../../config/properties.ts';
import type { Broker } from '../broker.ts';

/**
 * Returns why a configuration update is refused, with a sentence for each key that needs a restart or is unsupported.
 * Returns null if all keys can take effect. Apache RocketMQ instead accepts and displays such values, but ignores them.
 */
export function configUpdateRefusal({ release, config, timer }: Broker, pairs: readonly PropertyLine[]): string | null {
  const { values } = applyProperties(brokerFileKeys, release, pairs);
  const reasons = Object.entries(values).flatMap(([key, value]) => {
    if (value === config[key as keyof BrokerConfig]) return [];
    if (key === 'brokerRole') return roleRefusal(config) ?? [];
    const needsStart = keyUseOf(key) === 'start' || (key === 'timerWheelEnable' && value === true && !timer.isOn);
    if (needsStart) {
      return `${key} cannot change while the broker runs: set it in the broker's file, and start the broker again.`;
    }
    const instead = unimplementedSettingFallback(release, key, String(value));
    return instead === null ? [] : `${key} is not built: this broker ${instead}.`;
  });
  return reasons.length === 0 ? null : `Nothing was changed. ${reasons.join(' ')}`;
}

/**
 * Returns why `brokerRole` may not be changed at runtime, or null if it may. Only a broker with a fixed role and id 0
 * may change it.
 */
function roleRefusal({ enableControllerMode, enableDLegerCommitLog, brokerId }: BrokerConfig): string | null {
  if (enableControllerMode) return 'brokerRole has no effect in controller mode: the controllers choose the master.';
  if (enableDLegerCommitLog) return 'brokerRole has no effect in DLedger mode: the members elect the master.';
  return brokerId === 0 ? null : 'brokerRole cannot change on a slave: start it again as a master, with brokerId=0.';
}
