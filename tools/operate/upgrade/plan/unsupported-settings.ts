import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { SetupError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { type RefusedSetting, refusedSettings } from '../../../lab/targets/refused-settings.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { DeployedServer, UpgradeInput } from '../site/server.ts';

interface Refused {
  readonly file: ConfFile;
  readonly setting: RefusedSetting;
}

/**
 * Throws `SetupError` if the brokers have settings with which they could not run in the rehearsal.
 * @param real the command that rehearses with the real releases, suggested in the error; null if those are already in
 * use
 */
export function assertSettingsSupported(upgrade: UpgradeInput, overrides: Settings, real: string | null): void {
  const brokers = upgrade.servers.filter(({ role }) => role === 'broker');
  const refused = Map.groupBy(
    brokers.flatMap((broker) => refusedOf(broker, upgrade, overrides)),
    ({ setting }) => setting.key,
  );
  if (refused.size === 0) return;
  const reasons = [...refused].map(([key, same]) => {
    const {
      file,
      setting: { value, why },
    } = same[0]!;
    const more = same.length === 1 ? '' : ` (in this file and ${same.length - 1} more)`;
    return `${file.path}:${file.line(key)} ${key} = ${value}${more}: ${why}.`;
  });
  const ways = real === null ? [] : [`To rehearse with the real releases:\n  ${real}`];
  throw new SetupError([...reasons, ...ways].join('\n'));
}

/** Returns a broker's unsupported settings, each key once, with the reason from the first release that rejects it. */
function refusedOf({ file, joins }: DeployedServer, { from, to }: UpgradeInput, overrides: Settings): Refused[] {
  const found = (target: Target) => {
    const read = target.rocketmq === null ? file : new ConfFile({ ...file.facts, version: target.rocketmq });
    const valueOf = (key: string) => (overrides[key] === undefined ? read.text(key) : String(overrides[key]));
    return refusedSettings(target, valueOf);
  };
  const later = found(to);
  const all = joins ? later : [...found(from), ...later];
  return all
    .filter(({ key }, i) => all.findIndex((other) => other.key === key) === i)
    .map((setting) => ({ file, setting }));
}
