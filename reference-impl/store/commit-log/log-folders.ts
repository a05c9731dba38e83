import { SwitchlabError } from '../../base/errors.ts';

/** The directories that hold a log's segments, possibly on different disks. */
export interface LogFolders {
  readonly all: readonly string[];
  /** The directories in which new segments are created. */
  readonly writable: readonly string[];
}

/**
 * Parses the comma-separated `storePathCommitLog`. If it has several paths, existing segments are also read from
 * `readOnlyCommitLogStorePaths`, but no new segments are created there (`MultiPathMappedFileQueue`). Throws
 * STORE_READ_ONLY if no writable directory remains.
 */
export function parseLogFolders(paths: string, readOnlyPaths: string): LogFolders {
  const configured = split(paths);
  if (!paths.includes(',')) return { all: configured, writable: configured };
  const readOnly = split(readOnlyPaths);
  const writable = configured.filter((folder) => !readOnly.includes(folder)).sort();
  if (writable.length === 0) {
    throw new SwitchlabError('STORE_READ_ONLY', `No folder of ${paths} takes new messages.`);
  }
  return { all: [...new Set([...configured, ...readOnly])], writable };
}

function split(paths: string): string[] {
  const folders = paths.split(',').map((folder) => folder.trim());
  return [...new Set(folders.filter((folder) => folder !== ''))];
}
