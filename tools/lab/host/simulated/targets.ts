import { propertiesText } from '../../../base/text/properties-text.ts';
import { mainClassByRole } from '../../targets/apache.ts';
import { readyOnResponse, type Target } from '../../targets/target.ts';
import type { Targets } from '../../targets/targets.ts';

export const simulatorCommand = 'simulated';

/**
 * Patterns for the settings that cannot be simulated, keyed by the feature that they enable. These features need native
 * code, real sockets or files in a real home folder.
 */
const unsimulated: Readonly<Record<string, RegExp>> = {
  RocksDB: /^(storeType=.*rocksdb|configManagerVersion=v2|\w*(rocksdb\w*enable|enable\w*rocksdb|KVService)\w*=true)/i,
  jRaft: /^controllerType=jRaft$/i,
  'access control': /^(aclEnable|auth\w+Enabled)=true$/i,
  'a metrics exporter': /^metricsExporterType=(?!DISABLE)/i,
  epoll: /^useEpollNativeSelector=true$/i,
};

/** If a setting enables a feature that cannot be simulated, returns the feature's name. Otherwise returns undefined. */
export function unsimulatableFeature(key: string, value: unknown): string | undefined {
  return Object.keys(unsimulated).find((part) => unsimulated[part]!.test(`${key}=${String(value)}`));
}

/**
 * Adapts the targets to run in the simulator. The simulator holds only one build, the run's new release, so preparing a
 * process of any other target calls `requireReal`.
 */
export function simulatedTargets(targets: Targets, requireReal: (what: string) => never): Targets {
  const adapt = (target: Target): Target => ({
    ...target,
    // Simulated servers connect to the announced addresses without rewriting, like servers that have an address book.
    dialling: 'address-book',
    configText(_role, config) {
      if (target !== targets.new) requireReal('a second build or release');
      // A relative store path cannot be simulated, because all simulated servers share one working directory.
      if (Object.entries(config).some(([key, value]) => /storePath/i.test(key) && /^[^/]/.test(String(value))))
        requireReal('a relative store path');
      const [part] = Object.entries(config).flatMap(([key, value]) => unsimulatableFeature(key, value) ?? []);
      return part === undefined ? propertiesText(config) : requireReal(part);
    },
    launch: ({ role, configFile }) => ({
      command: simulatorCommand,
      args: [mainClassByRole[role], '-c', configFile],
      env: {},
      files: {},
      logFolder: null,
      signals: null,
      ready: readyOnResponse,
    }),
  });
  const adapted = new Map(targets.all.map((target) => [target, adapt(target)]));
  const adaptedTarget = (target: Target) => adapted.get(target)!;
  return {
    ...targets,
    new: adaptedTarget(targets.new),
    old: adaptedTarget(targets.old),
    guest: targets.guest && adaptedTarget(targets.guest),
    all: [...adapted.values()],
    of: (role, release) => adaptedTarget(targets.of(role, release)),
  };
}
