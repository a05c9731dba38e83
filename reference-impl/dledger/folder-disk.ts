import { join } from 'node:path';
import { type Disk, systemDisk } from '../base/disk.ts';
import { makeFolderDurably, replaceFileDurably } from '../base/durable-file.ts';
import { SwitchlabError } from '../base/errors.ts';
import { OpenFileCache } from '../base/open-files.ts';
import { SegmentedLog } from '../base/segments.ts';
import type { DLedgerDisk } from './disk.ts';

/**
 * Opens the data directory of a DLedger member, `<controllerStorePath>/dledger-<selfId>`. The caller must hold its
 * lock.
 */
export function openDLedgerFolder(folder: string, disk: Disk = systemDisk): DLedgerDisk {
  const files = new OpenFileCache(disk);
  return {
    name: folder,
    open: (name, segmentSize) => openSegments(files, join(folder, name), segmentSize),
    readText: (name) => readText(disk, join(folder, name)),
    replaceText: (name, text) => replaceFileDurably(disk, join(folder, name), text, { backsUp: true }),
    close: () => files.closeAll(),
  };
}

function openSegments(files: OpenFileCache, folder: string, segmentSize: number): SegmentedLog {
  makeFolderDurably(files.disk, folder);
  const segments = new SegmentedLog({ files, folders: [folder], segmentSize, ignoresOthers: true });
  // A killed process may have left entries only in the page cache. Sync them before they are treated as durable.
  for (const { file } of segments.all) file.sync();
  files.disk.syncDirectory(folder);
  return segments;
}

function readText(disk: Disk, file: string): string | null {
  if (disk.exists(file)) return disk.readText(file);
  if (disk.exists(`${file}.bak`)) throw new SwitchlabError('STORE_CORRUPT', `${file} is missing, its .bak is there.`);
  return null;
}
