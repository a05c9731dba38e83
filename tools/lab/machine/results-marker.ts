import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

// <result folder>/.switchlab-results.json: { "version": 1, "files": null | ["report.json", "scenarios/…", …] }
//
// The marker is written first, with `files: null`. When the run ends, `files` lists the folder's contents as relative
// paths.

export const resultsMarkerFileName = '.switchlab-results.json';

export interface ResultsMarker {
  /**
   * The files that the run wrote. Null if the run is in progress, was killed, or is a campaign, which can always be
   * resumed.
   */
  readonly files: ReadonlySet<string> | null;
}

export function readResultsMarker(folder: string): ResultsMarker | null {
  try {
    const marker = JSON.parse(readFileSync(path.join(folder, resultsMarkerFileName), 'utf8')) as {
      files?: unknown;
    } | null;
    return { files: Array.isArray(marker?.files) ? new Set(marker.files as string[]) : null };
  } catch (thrown) {
    // The marker file was truncated by a kill or a full disk.
    if (thrown instanceof SyntaxError) return { files: null };
    if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw thrown;
  }
}

export function writeResultsMarker(folder: string, files: readonly string[] | null): void {
  writeFileSync(path.join(folder, resultsMarkerFileName), `${JSON.stringify({ version: 1, files })}\n`);
}
