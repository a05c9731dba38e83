import { defaultSettingsOfRole } from '../settings/overridden-settings.ts';
import { placedProcesses } from '../settings/placement.ts';
import { type Profile, readProfile } from '../settings/profile.ts';
import type { Topology } from '../settings/topology.ts';

const timeoutKeys = ['controllerHeartBeatTimeoutMills', 'haMaxTimeSlaveNotCatchup', 'checkSyncStateSetPeriod'];

/**
 * Returns the `documented` profile, which changes no setting. Its deadlines are extended where the cluster's timeouts
 * exceed RocketMQ's defaults.
 */
export function profileForClusterTimeouts({ accessControl }: Profile, topology: Topology): Profile {
  const profile = readProfile('documented');
  const defaults = defaultSettingsOfRole('broker');
  const excess = placedProcesses(topology).flatMap(({ config }) =>
    timeoutKeys.map((key) => Number(config[key] ?? 0) - Number(defaults[key])),
  );
  const moreMs = Math.max(0, ...excess);
  const { deadlines } = profile;
  return {
    ...profile,
    accessControl,
    deadlines: { ...deadlines, switch: deadlines.switch + moreMs, quiet: deadlines.quiet + moreMs },
  };
}
