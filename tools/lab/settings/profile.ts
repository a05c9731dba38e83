import { z } from 'zod';
import type { Role } from './role.ts';
import { settingsSchemaOf } from './server-keys.ts';
import { durationMs, mapping, optional, type Settings, settings } from '../../base/input/settings-file.ts';
import { readNamedYaml } from '../../base/input/yaml-file.ts';

/** Timings of a run: configuration keys by role, and how long the lab waits. */
export interface Profile {
  readonly name: string;
  readonly accessControl: boolean;
  readonly keys: Readonly<Record<Role, Settings>>;
  /** Environment variables of every process, for timings that have no configuration key. */
  readonly environment: Settings;
  /** All in ms. */
  readonly deadlines: {
    /** For a started process to become ready. */
    readonly ready: number;
    /** For a started group to be online with every replica. */
    readonly online: number;
    /** For a failover to complete, or for a healed replica to rejoin. */
    readonly switch: number;
    /** For a process to exit after SIGTERM. */
    readonly stop: number;
    /** How long the lab observes before it concludes that something does not happen. Longer than any failover. */
    readonly quiet: number;
  };
  /** The tolerance between a measured time and the configured one, in ms. */
  readonly slack: {
    /** For a heartbeat that is sent late. */
    readonly heartbeat: number;
    /** For servers to detect a change and report it. */
    readonly notice: number;
    /** For servers to detect a change, hold an election and report the result. */
    readonly election: number;
  };
}

/** The profiles that a target may require, from fastest to slowest. */
export const targetProfiles = ['compressed', 'tuned', 'documented'] as const;

export const profileFile = z.strictObject({
  keys: mapping({
    namesrv: settingsSchemaOf('namesrv'),
    controller: settingsSchemaOf('controller'),
    broker: settingsSchemaOf('broker'),
  }),
  environment: settings,
  deadlines: mapping({
    ready: durationMs,
    online: durationMs,
    switch: durationMs,
    stop: durationMs,
    quiet: durationMs,
  }),
  slack: mapping({
    heartbeat: optional(durationMs, 100),
    notice: optional(durationMs, 2_000),
    election: optional(durationMs, 4_000),
  }),
});

/** The suffix of a profile name that enables access control on the brokers. */
const withAccessControl = '+access-control';

export function readProfile(name: string): Profile {
  const timings = baseProfileName(name);
  return { name, accessControl: timings !== name, ...readNamedYaml('profile', timings, profileFile) };
}

/** Goes by the name, because the profile file of a stored run may no longer exist. */
export function hasShortTimeouts(name: string): boolean {
  return targetProfiles.slice(0, -1).some((short) => short === baseProfileName(name));
}

export function baseProfileName(name: string): string {
  return name.endsWith(withAccessControl) ? name.slice(0, -withAccessControl.length) : name;
}

export function withAccessControlIf(name: string, accessControl = false): string {
  return accessControl ? baseProfileName(name) + withAccessControl : name;
}
