import { join } from 'node:path';
import { type Disk, systemDisk } from '../base/disk.ts';
import { makeFolderDurably, replaceDurably } from '../base/durable-file.ts';
import { SwitchlabError } from '../base/errors.ts';
import { OpenFiles } from '../base/open-files.ts';
import { Segments } from '../base/segments.ts';
import type { StoreDisk } from './disk.ts';

/**
 * Opens the data directory of a DLedger member, `<controllerStorePath>/dledger-<selfId>`. The caller must hold its
 * lock.
 */
export function folderDisk(folder: string, disk: Disk = systemDisk): StoreDisk {
  const files = new OpenFiles(disk);
  return {
    name: folder,
    open: (name, segmentSize) => openSegments(files, join(folder, name), segmentSize),
    readText: (name) => readText(disk, join(folder, name)),
    replaceText: (name, text) => replaceDurably(disk, join(folder, name), text, { backsUp: true }),
    close: () => files.closeAll(),
  };
}

function openSegments(files: OpenFiles, folder: string, segmentSize: number): Segments {
  makeFolderDurably(files.disk, folder);
  const segments = new Segments({ files, folders: [folder], segmentSize, ignoresOthers: true });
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
