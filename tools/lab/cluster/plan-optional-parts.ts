import { lt } from 'semver';
import { Unsupported } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { inheritedRelease, type Target } from '../targets/target.ts';

/**
 * Optional RocketMQ components that a setting turns on. Releases before `since` ignore the setting, and the reference
 * server refuses to start with it.
 */
const optionalParts = [
  { what: 'jRaft controllers', key: 'controllerType', value: /^jRaft$/, since: '5.2.0' },
  { what: 'RocksDB stores', key: 'storeType', value: /^defaultRocksDB$/i, since: '5.1.4' },
];

export function assertOptionalPartsSupported(target: Target, config: Settings): void {
  const release = inheritedRelease(target);
  for (const { what, key, value, since } of optionalParts) {
    if (!value.test(String(config[key]))) continue;
    if (target.isReference || (release !== null && lt(release, since)))
      throw new Unsupported(
        `${target.name} has no ${what} (${key}=${config[key]}): use Apache RocketMQ ${since} or later.`,
      );
  }
}
