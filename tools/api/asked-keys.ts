import { brokerFileKeys } from '../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../reference-impl/config/controller.ts';
import { type KeyTable, knows } from '../../reference-impl/config/key-table.ts';
import { namesrvFileKeys } from '../../reference-impl/config/namesrv.ts';
import { nearest } from '../../reference-impl/config/nearest.ts';
import type { ClusterPlan } from '../lab/cluster/plan.ts';
import { SetupError } from '../base/errors.ts';
import type { Role } from '../lab/settings/role.ts';
import { type Settings } from '../base/input/settings-file.ts';
import type { StartRequest } from './operations.ts';
import { serversNamed } from './places.ts';

const keysOf: Record<Role, readonly string[]> = {
  namesrv: namesOf(namesrvFileKeys),
  controller: namesOf(controllerFileKeys),
  broker: namesOf(brokerFileKeys),
};

/** The tables have every release; servers of a cluster take the keys of these two. */
function namesOf(table: KeyTable): string[] {
  return Object.keys(table).filter((key) => knows(table[key]!, 'old') || knows(table[key]!, 'new'));
}

/** Throws `SetupError` for settings that no server of the plan gets as they were asked for. */
export function assertTaken({ servers, processes }: ClusterPlan, { config, configOf }: StartRequest): void {
  const configured = (name: string) => processes.find((process) => process.name === name)!.config;
  for (const [role, settings] of Object.entries(config) as [Role, Settings][]) {
    const own = servers.filter((server) => server.role === role);
    if (own.length === 0) throw new SetupError(`config.${role}: this cluster has no ${role}.`);
    assertKeys(
      `config.${role}`,
      role,
      settings,
      own.map(({ process }) => configured(process)),
    );
  }
  for (const [name, settings] of Object.entries(configOf)) {
    const [server] = serversNamed(servers, name);
    assertKeys(`configOf['${name}']`, server!.role, settings, [configured(server!.process)]);
  }
}

function assertKeys(where: string, role: Role, settings: Settings, configs: readonly Settings[]): void {
  for (const [key, value] of Object.entries(settings)) {
    if (configs.some((config) => config[key] === value)) continue;
    if (keysOf[role].includes(key))
      throw new SetupError(
        `${where}.${key} cannot be set here: it determines how the servers of the cluster find each other.`,
      );
    const near = nearest(key, keysOf[role]);
    throw new SetupError(`${where}.${key}: unknown ${role} key.${near === undefined ? '' : ` Did you mean ${near}?`}`);
  }
}
