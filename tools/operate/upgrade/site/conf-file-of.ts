import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { defaultVersion } from '../../../model/deployment/read/read-deployment.ts';

/** Converts settings into a configuration file, as the target's release reads it. */
export function confFileOf(role: ConfFile['role'], { rocketmq }: Target, settings: Settings): ConfFile {
  const pairs = Object.entries(settings).map(([key, value], i) => ({ key, value: String(value), line: i + 1 }));
  return new ConfFile({ path: role, role, pairs, host: null, version: rocketmq ?? defaultVersion, versionGiven: true });
}
