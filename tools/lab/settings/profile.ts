import { z } from 'zod';
import type { Role } from './role.ts';
import { settingsSchemaOf } from './server-keys.ts';
import {
  durationMsSchema,
  strictMappingSchema,
  optionalWithDefault,
  type Settings,
  settingsSchema,
} from '../../base/input/settings-file.ts';
import { readNamedYaml } from '../../base/input/yaml-file.ts';

/** Timings of a run: configuration keys by role, and how long the lab waits. */
export interface Profile {
  readonly name: string;
  readonly accessControl: boolean;
  readonly keys: Readonly<Record<Role, Settings>>;
  /** Environment variables of every process, for timings that have no configuration key. */
  readonly environment: Settings;
  /** The lab's deadlines, in ms. */
  readonly deadlines: {
    /** How long a started process may take to become ready. */
    readonly ready: number;
    /** How long a started group may take to be online with every replica. */
    readonly online: number;
    /** How long a failover may take to complete, or a healed replica to rejoin. */
    readonly switch: number;
    /** How long a process may take to exit after SIGTERM. */
    readonly stop: number;
    /** How long the lab observes before it concludes that something does not happen. Longer than any failover. */
    readonly quiet: number;
  };
  /** The tolerance between a measured time and the configured one, in ms. */
  readonly slack: {
    /** The tolerance for a heartbeat that is sent late. */
    readonly heartbeat: number;
    /** The extra time for servers to detect a change and report it. */
    readonly notice: number;
    /** The extra time for servers to detect a change, hold an election and report the result. */
    readonly election: number;
  };
}

/** The profiles that a target may require, from fastest to slowest. */
export const targetProfiles = ['compressed', 'tuned', 'documented'] as const;

export const profileFileSchema = z.strictObject({
  keys: strictMappingSchema({
    namesrv: settingsSchemaOf('namesrv'),
    controller: settingsSchemaOf('controller'),
    broker: settingsSchemaOf('broker'),
  }),
  environment: settingsSchema,
  deadlines: strictMappingSchema({
    ready: durationMsSchema,
    online: durationMsSchema,
    switch: durationMsSchema,
    stop: durationMsSchema,
    quiet: durationMsSchema,
  }),
  slack: strictMappingSchema({
    heartbeat: optionalWithDefault(durationMsSchema, 100),
    notice: optionalWithDefault(durationMsSchema, 2_000),
    election: optionalWithDefault(durationMsSchema, 4_000),
  }),
});

/** The suffix of a profile name that enables access control on the brokers. */
const accessControlSuffix = '+access-control';

export function readProfile(name: string): Profile {
  const timings = baseProfileName(name);
  return { name, accessControl: timings !== name, ...readNamedYaml('profile', timings, profileFileSchema) };
}

/**
 * Whether a profile has shorter timeouts than RocketMQ's defaults. This is decided by the profile's name, because the
 * profile file of a stored run may no longer exist.
 */
export function hasShortTimeouts(name: string): boolean {
  return targetProfiles.slice(0, -1).some((short) => short === baseProfileName(name));
}

export function baseProfileName(name: string): string {
  return name.endsWith(accessControlSuffix) ? name.slice(0, -accessControlSuffix.length) : name;
}

export function profileNameWithAccessControl(name: string, accessControl = false): string {
  return accessControl ? baseProfileName(name) + accessControlSuffix : name;
}
