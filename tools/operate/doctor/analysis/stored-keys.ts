import { storeFormatKeys } from '../../../../reference-impl/config/keys/store-changes.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { isSecretKey } from '../../../base/secrets.ts';
import type { SegmentSizeKey } from '../../../model/deployment/store/store-facts.ts';
import { decodedForDisplay } from '../../../model/deployment/text/readable.ts';
import { controllerFolderName } from '../../../model/deployment/home-folder.ts';

/** Keys that determine a store's location, identity or format. */
const patterns = [
  /^ma?pp?edFileSize/i,
  /^(storePath|controllerStorePath|jRaftStorePath|tieredStore|broker(Cluster)?Name$)/i,
  new RegExp(`^(brokerId|${storeFormatKeys.join('|')})$`, 'i'),
  /^(enableDL[e]?d?gerCommitLog|dL[e]?d?gerSelfId|controllerDL[e]?d?gerSelfId|controllerType)$/i,
];

/**
 * Whether an existing store depends on the value of `key`, in any spelling of that key. If such a line had no effect,
 * the store was created with the default. Correcting the line then applies a different value to the old data, so the
 * process may fail to start, start on an empty folder, or delete its queues.
 */
export function isStoreShapingKey(key: string): boolean {
  return patterns.some((pattern) => pattern.test(key));
}

export const checkStoreFirstRemedy =
  'Check the store first: it was created while this line had no effect. Compare the sizes, folders and names on disk with the line, and correct it only if they agree or there is no store yet.';

/**
 * Returns the remedy for a line that has no effect but was meant to set `key = value`. The remedy warns that an
 * existing store was created with the value that was really in effect.
 */
export function remedyForExistingStore(file: ConfFile, key: string, value: string): string {
  const meant = `${key} = ${isSecretKey(key) ? 'the same value' : value.trim()}`;
  const onDisk = file.facts.store?.sizes[key as SegmentSizeKey]?.bytes;
  if (onDisk !== undefined) return `Check the store first: its files are ${onDisk} bytes long. Set ${key} = ${onDisk}.`;
  const inForce = file.keys.has(key) ? toPrintableLine(decodedForDisplay(file.text(key))) : '';
  if (/^mappedFileSize|^max(HashSlot|Index)Num$/.test(key))
    return `Check the store first: an existing store was created with ${inForce}. In that case, remove the line or set ${key} = ${inForce}, because the broker does not start with a different size. Use ${meant} only for a new store.`;
  if (/^(controllerS|s)torePath/.test(key))
    return `Check the store first: the data is in ${folderInForce(file, key)}. Set the path to that folder. Use ${meant} only for a new store.`;
  if (key === 'messageDelayLevel')
    return `Check the store first: pending delayed messages use the levels ${inForce}. Set ${meant} on every replica once none are pending.`;
  if (/^broker(Cluster)?Name$/.test(key))
    return `Check the store first: it belongs to ${inForce}, the broker's name until now. Clients and controllers would see ${meant} as a different broker, so use it only for a new broker.`;
  return checkStoreFirstRemedy;
}

/** The folder that the process has actually used for `key`. */
function folderInForce(file: ConfFile, key: string): string {
  const folder = toPrintableLine(decodedForDisplay(file.text(key)));
  if (folder !== '') return folder;
  if (key === 'controllerStorePath') return `~/${controllerFolderName(file)}`;
  return key === 'storePathCommitLog'
    ? `${file.text('storePathRootDir')}/commitlog`
    : `the folder ${file.text('storePathRootDir')}`;
}
