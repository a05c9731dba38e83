// A jar that `matrix/fixes/patch.sh` has patched has these empty entries in `META-INF/switchlab`:
//
//   fixes/<id>         one for each issue that it fixes
//   series/<digest>    the `seriesDigest` of its patches
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { doPatchesChangeController } from '../../model/known-issues/patches.ts';
import type { Target } from './target.ts';

/**
 * Matches the entry of a patch marker in a ZIP file's directory. A ZIP file stores names uncompressed, and in the
 * directory each name is followed by an extra field or the next `PK` record.
 */
const directoryEntry = /PK\cA\cB[^]{42}META-INF\/switchlab\/(fixes|series)\/([a-z\d-]+)/g;

/**
 * Reads the fixed issues and the digest of the patch series from the jars in a folder. The digest is undefined if the
 * jars were patched with different series.
 */
export function readPatchMarkers(lib: string): Pick<Target, 'patches' | 'series'> {
  const ofBroker = readJars(lib, '{store,broker}');
  const ofController = readJars(lib, 'controller');
  const patches = [...new Set([...ofBroker, ...ofController].flatMap(({ fixes }) => fixes))].sort();
  // `patch.sh` writes the controller's jar only if a patch changes it.
  const written = doPatchesChangeController(patches) ? [...ofBroker, ...ofController] : ofBroker;
  const digests = new Set(written.map(({ series }) => series));
  return { patches, series: digests.size === 1 ? [...digests][0] : undefined };
}

function readJars(lib: string, modules: string): { fixes: string[]; series: string | undefined }[] {
  return globSync(`rocketmq-${modules}-*.jar`, { cwd: lib }).map((jar) => {
    const entries = Array.from(readFileSync(path.join(lib, jar), 'latin1').matchAll(directoryEntry));
    const namesIn = (folder: string) => entries.flatMap(([, parent, name]) => (parent === folder ? name! : []));
    return { fixes: namesIn('fixes'), series: namesIn('series')[0] };
  });
}
