import { brokerFieldMapping } from '../../../../reference-impl/config/java-field-names.ts';
import { unevaluatedKeyDefault, isDefaultInAnyRelease } from '../../../../reference-impl/config/key-table.ts';
import { findKeyInRelease } from '../../../../reference-impl/config/keys-at.ts';
import type { Role } from '../../../model/deployment/role.ts';
import type { SuggestedSetting } from '../rule.ts';

/** Keys that every process reports but no file needs: installation paths and computed values. */
const processOnlyKeys = new Set(
  'configStorePath rocketmqHome brokerConfigPath configBlackList jraftConfig inBrokerContainer'
    .split(' ')
    .concat(Object.keys({ ...brokerFieldMapping('old', 0).constants, ...brokerFieldMapping('new', 0).constants })),
);
/** Keys that the controllers assign at run time. */
const controllerAssignedKeys = new Set(['brokerId', 'brokerRole', 'haMasterAddress']);
/** Keys that identify a server, and are kept even at their default value. */
const identityKeys = new Set(['brokerName', 'brokerClusterName', 'brokerIP1', 'listenPort']);

const ratioKey = 'accessMessageInMemoryMaxRatio';

/** Undoes an adjustment in `BrokerStartup`: a 5.x broker with `brokerRole = SLAVE` subtracts 10 from this ratio. */
export function undoSlaveRatioAdjustment(
  settings: ReadonlyMap<string, string>,
  release: string | null,
  brokerRole: string | undefined,
): ReadonlyMap<string, string> {
  if (brokerRole !== 'SLAVE' || release?.startsWith('4.') || !settings.has(ratioKey)) return settings;
  return new Map(settings).set(ratioKey, String(Number(settings.get(ratioKey)) + 10));
}

/** The lines that a running server's file would need. Values equal to the release's defaults are omitted. */
export function nonDefaultSettings(
  role: Role,
  release: string,
  settings: ReadonlyMap<string, string>,
): SuggestedSetting[] {
  const isElected = settings.get('enableControllerMode') === 'true';
  return Array.from(settings, ([field, value]): SuggestedSetting => [keyOf(role, release, field), value]).filter(
    ([key, value]) => {
      if (
        value === '' ||
        value === 'null' ||
        processOnlyKeys.has(key) ||
        (isElected && controllerAssignedKeys.has(key))
      )
        return false;
      if (identityKeys.has(key)) return value !== '0';
      // The default HA port is `listenPort` + 1.
      if (key === 'haListenPort' && Number(value) === Number(settings.get('listenPort')) + 1) return false;
      const spec = findKeyInRelease(role, release, key)?.spec;
      if (spec === undefined) return true;
      const byDefault = unevaluatedKeyDefault(spec, release);
      // Keep a value whose default depends on the machine, since it would differ on another one.
      const isOfMachine = spec.kind === 'string' && typeof byDefault === 'function';
      return isOfMachine || !isDefaultInAnyRelease({ ...spec, default: byDefault }, value);
    },
  );
}

/** Maps a reported field name to its key: RocketMQ reports `enableBatchPush` as `isEnableBatchPush`, for example. */
function keyOf(role: Role, release: string, field: string): string {
  const key = field.replace(/^is([A-Z])/, (_, first: string) => first.toLowerCase());
  return findKeyInRelease(role, release, field) === undefined && findKeyInRelease(role, release, key) !== undefined
    ? key
    : field;
}
