import { z } from 'zod';
import type { Role } from './role.ts';
import { settingsOf } from './server-keys.ts';
import { durationMs, mapping, optional, type Settings, settings } from '../../base/input/settings-file.ts';
import { readNamedYaml } from '../../base/input/yaml-file.ts';

/** Timings of a run: configuration keys by role, and how long the lab waits. */
export interface Profile {
  readonly name: string;
  /** Brokers have access control enabled. */
  readonly accessControl: boolean;
  readonly keys: Readonly<Record<Role, Settings>>;
  /** Environment variables of every process; what no configuration key can say. */
  readonly environment: Settings;
  /** All in ms. */
  readonly deadlines: {
    /** A process serves after its start. */
    readonly ready: number;
    /** A started group is online, with every replica. */
    readonly online: number;
    /** A replica took over after a fault, or a healed one is back. */
    readonly switch: number;
    /** A process ended after SIGTERM. */
    readonly stop: number;
    /** How long the lab looks before it says that something does not happen. Longer than any switch takes. */
    readonly quiet: number;
  };
  /** What a measured time may differ from the configured one by, in ms. */
  readonly slack: {
    /** A heartbeat that leaves late. */
    readonly heartbeat: number;
    /** Servers notice what changed, and tell. */
    readonly notice: number;
    /** The same, with an election. */
    readonly election: number;
  };
}

/** Profiles that a target may ask for, the slowest last. */
export const targetProfiles = ['compressed', 'tuned', 'documented'] as const;

const profileFile = z.strictObject({
  keys: mapping({ namesrv: settingsOf('namesrv'), controller: settingsOf('controller'), broker: settingsOf('broker') }),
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

/** Ends the name of a profile with which brokers have access control enabled. */
const withAccessControl = '+access-control';

/** Reads `configs/profiles/<name>.yaml`; its name may end in `+access-control`. Throws `SetupError`. */
export function readProfile(name: string): Profile {
  const timings = timingsOf(name);
  return { name, accessControl: timings !== name, ...readNamedYaml('profile', timings, profileFile) };
}

/** The name of a profile without what is said of access control. */
export function timingsOf(name: string): string {
  return name.endsWith(withAccessControl) ? name.slice(0, -withAccessControl.length) : name;
}

/** The same timings with access control, if that is wanted. */
export function profileWith(name: string, accessControl = false): string {
  return accessControl ? timingsOf(name) + withAccessControl : name;
}
