import { propertiesText } from '../../../base/text/properties-text.ts';
import { mainClass } from '../../targets/apache.ts';
import { readyOnResponse, type Target } from '../../targets/target.ts';
import type { Targets } from '../../targets/targets.ts';

export const simulatorCommand = 'simulated';

/** The settings that need native code, real sockets or files of a real home folder, by what they enable. */
const unsimulated: Readonly<Record<string, RegExp>> = {
  RocksDB: /^(storeType=.*rocksdb|configManagerVersion=v2|\w*(rocksdb\w*enable|enable\w*rocksdb|KVService)\w*=true)/i,
  jRaft: /^controllerType=jRaft$/i,
  'access control': /^(aclEnable|auth\w+Enabled)=true$/i,
  'a metrics exporter': /^metricsExporterType=(?!DISABLE)/i,
  epoll: /^useEpollNativeSelector=true$/i,
};

/** What a setting enables that cannot be simulated, or undefined. */
export function unsimulatedPart(key: string, value: unknown): string | undefined {
  return Object.keys(unsimulated).find((part) => unsimulated[part]!.test(`${key}=${String(value)}`));
}

/** The simulator holds one build: the run's new release. Preparing a process of another target calls `requireReal`. */
export function simulatedTargets(targets: Targets, requireReal: (what: string) => never): Targets {
  const adapt = (target: Target): Target => ({
    ...target,
    // Simulated servers connect to the announced addresses, like those with an address book.
    dialling: 'address-book',
    configText(_role, config) {
      if (target !== targets.new) requireReal('a second build or release');
      // Simulated servers share a working directory.
      if (Object.entries(config).some(([key, value]) => /storePath/i.test(key) && /^[^/]/.test(String(value))))
        requireReal('a relative store path');
      const [part] = Object.entries(config).flatMap(([key, value]) => unsimulatedPart(key, value) ?? []);
      return part === undefined ? propertiesText(config) : requireReal(part);
    },
    launch: ({ role, configFile }) => ({
      command: simulatorCommand,
      args: [mainClass[role], '-c', configFile],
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
