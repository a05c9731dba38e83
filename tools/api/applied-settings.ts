import type { ClusterPlan } from '../lab/cluster/plan.ts';
import { SetupError } from '../base/errors.ts';
import type { Role } from '../lab/settings/role.ts';
import { whyKeyIsRefused, stripCustomKeyPrefix } from '../lab/settings/server-keys.ts';
import { type Settings } from '../base/input/settings-file.ts';
import type { StartRequest } from './operations.ts';
import { findServersByNameOrRole } from './server-names.ts';

/** Throws `SetupError` if a setting in the request is not applied to any planned server with the requested value. */
export function assertSettingsApplied({ servers, processes }: ClusterPlan, { config, configOf }: StartRequest): void {
  const configured = (name: string) => processes.find((process) => process.name === name)!.config;
  for (const [role, settings] of Object.entries(config) as [Role, Settings][]) {
    const ofRole = servers.filter((server) => server.role === role);
    if (ofRole.length === 0) throw new SetupError(`config.${role}: this cluster has no ${role}.`);
    assertKeys(
      `config.${role}`,
      role,
      settings,
      ofRole.map(({ process }) => configured(process)),
    );
  }
  for (const [name, settings] of Object.entries(configOf)) {
    const [server] = findServersByNameOrRole(servers, name);
    assertKeys(`configOf['${name}']`, server!.role, settings, [configured(server!.process)]);
  }
}

function assertKeys(where: string, role: Role, settings: Settings, configs: readonly Settings[]): void {
  for (const [key, value] of Object.entries(settings)) {
    const refusal = whyKeyIsRefused(role, key);
    if (refusal !== null) throw new SetupError(`${where}.${key}: ${refusal}`);
    if (configs.some((config) => config[stripCustomKeyPrefix(key)] === value)) continue;
    const why = configs.some((config) => stripCustomKeyPrefix(key) in config)
      ? 'it determines how the servers of the cluster find each other'
      : 'the release of these servers does not have it';
    throw new SetupError(`${where}.${key} cannot be set here: ${why}.`);
  }
}
