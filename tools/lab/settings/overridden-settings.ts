import { brokerConfig } from '../../../reference-impl/config/broker.ts';
import { controllerConfig } from '../../../reference-impl/config/controller.ts';
import { namesrvConfig } from '../../../reference-impl/config/namesrv.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { isSecretKey, storedSecretMask } from '../../base/secrets.ts';
import type { Role } from './role.ts';

/** A configuration key that a scenario set to a value other than the documented default. */
export interface OverriddenSetting {
  /** The role or the name of the configured process. */
  readonly of: string;
  readonly key: string;
  readonly value: string | number | boolean;
  /** Null if the key has no known default. */
  readonly default: string | number | boolean | null;
}

interface Asked {
  readonly config?: Partial<Record<Role, Settings>>;
  readonly configOf?: Readonly<Record<string, Settings>>;
}

/**
 * The settings that a scenario adds to its profile and topology, where they differ from the defaults of the new
 * release. Secrets are masked.
 */
export function overriddenSettings({ config = {}, configOf = {} }: Asked): OverriddenSetting[] {
  const byRole = Object.entries(config) as [Role, Settings][];
  return [
    ...byRole.flatMap(([role, settings]) => differing(role, role, settings)),
    ...Object.entries(configOf).flatMap(([name, settings]) => differing(name, roleFromProcessName(name), settings)),
  ];
}

function differing(of: string, role: Role, settings: Settings): OverriddenSetting[] {
  const defaults = defaultSettingsOfRole(role);
  return Object.entries(settings)
    .map(([key, value]) => ({ of, key, value, default: defaults[key] ?? null }))
    .filter((asked) => String(asked.value) !== String(asked.default))
    .map((asked) => (isSecretKey(asked.key) ? Object.assign(asked, { value: storedSecretMask }) : asked));
}

export function defaultSettingsOfRole(role: Role): Readonly<Record<string, string | number | boolean | undefined>> {
  if (role === 'broker') return { ...brokerConfig('new') };
  // A NameServer's file may also configure its embedded controller.
  return { ...controllerConfig(), ...(role === 'namesrv' ? namesrvConfig('new') : {}) };
}

export function roleFromProcessName(name: string): Role {
  return (['namesrv', 'controller'] as const).find((role) => name.startsWith(role)) ?? 'broker';
}
