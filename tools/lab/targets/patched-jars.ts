// A jar that `matrix/fixes/patch.sh` has patched has these empty entries in `META-INF/switchlab`:
//
//   fixes/<id>         one for each issue that it fixes
//   series/<digest>    the `seriesDigest` of its patches; absent in the jars of earlier versions
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { changesController } from '../../model/known-issues/patches.ts';
import type { Target } from './target.ts';

/**
 * A ZIP file stores names uncompressed. In its directory, each is followed by an extra field or the next `PK` record.
 */
const directoryEntry = /PK\cA\cB[^]{42}META-INF\/switchlab\/(fixes|series)\/([a-z\d-]+)/g;

/** What the jars in a folder say about their patches. Jars of different series have no digest. */
export function patchesIn(lib: string): Pick<Target, 'patches' | 'series'> {
  const ofBroker = readJars(lib, '{store,broker}');
  const ofController = readJars(lib, 'controller');
  const patches = [...new Set([...ofBroker, ...ofController].flatMap(({ fixes }) => fixes))].sort();
  // `patch.sh` writes the controller's jar only if a patch changes it.
  const written = changesController(patches) ? [...ofBroker, ...ofController] : ofBroker;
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
