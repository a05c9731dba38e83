import { keyDefaultValue, type MachineInfo } from '../../../../../reference-impl/config/key-table.ts';
import { type KeyInRelease, findKeyInRelease } from '../../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';

export interface ChangedDefault {
  readonly key: string;
  readonly before: string;
  readonly after: string;
}

/** Keys that have their own rules, or whose default the startup code overrides. */
const reportedElsewhere = /^(storePath|controllerStorePath|listenPort$)/;

/** The keys whose default differs between `from` and the file's release, on a machine with `cores` processors. */
export function changedDefaults(file: ConfFile, from: string, cores = 8): ChangedDefault[] {
  const machine: MachineInfo = { cores, home: '~', hostName: '', address: '', env: {} };
  const textOf = ({ spec }: KeyInRelease, release: string) => String(keyDefaultValue(spec, release, machine));
  return [...file.keys.values()].flatMap((now) => {
    const old = findKeyInRelease(file.reader, from, now.key);
    if (old === undefined || !now.isRead || reportedElsewhere.test(now.key)) return [];
    const before = textOf(old, from);
    const after = textOf(now, file.version);
    return before === after ? [] : [{ key: now.key, before, after }];
  });
}

/** The keys set in the file whose default depends on the number of processors. */
export function cpuDependentKeys(file: ConfFile): string[] {
  const on = (cores: number): MachineInfo => ({ cores, home: '', hostName: '', address: '', env: {} });
  return [...file.keys.values()].flatMap(({ key, spec, isRead }) => {
    if (spec.kind !== 'int' || !isRead || file.given(key) === undefined) return [];
    const [onOneCore, many] = [1, 64].map((cores) => keyDefaultValue(spec, file.version, on(cores)));
    return onOneCore === many ? [] : [key];
  });
}
