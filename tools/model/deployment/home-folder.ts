import path from 'node:path';
import { gte } from 'semver';
import type { ConfFile } from './conf-file.ts';

/** If `store` looks like a default store path, such as `/root/store`, returns the home folder that contains it. */
export function likelyHomeOf(store: string): string | undefined {
  return /^(~|\/root|\/home\/[^/]+)\/store$/.exec(store)?.[1];
}

export function defaultStoreOf({ home }: ConfFile): string {
  return path.posix.join(home ?? '~', 'store');
}

/** Whether `store` is the broker's default store or, if its home folder is unknown, looks like it. */
export function mayBeDefaultStore(broker: ConfFile, store: string): boolean {
  return broker.home === null ? likelyHomeOf(store) !== undefined : store === defaultStoreOf(broker);
}

/** The name of a controller's default folder. From 5.2.0 on, it contains `controllerType` as written (CTL-CFG-05). */
export function controllerFolderName(file: ConfFile, isRenamed = gte(file.version, '5.2.0')): string {
  return `${isRenamed ? (file.given('controllerType')?.value.trim() ?? 'DLedger') : 'Dledger'}Controller`;
}
