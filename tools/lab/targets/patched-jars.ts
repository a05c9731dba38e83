// A jar that `matrix/fixes/patch.sh` has patched has these empty entries in `META-INF/switchlab`:
//
//   fixes/<id>         one for each issue that it fixes
//   series/<digest>    the `seriesDigest` of its patches; absent in the jars of earlier versions
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Target } from './target.ts';

/** A ZIP file stores names uncompressed. In its directory, each is followed by an extra field or the next `PK` record. */
const directoryEntry = /PK\cA\cB[^]{42}META-INF\/switchlab\/(fixes|series)\/([a-z\d-]+)/g;

/** What the jars in a folder say about their patches. Jars of different series have no digest. */
export function patchesIn(lib: string): Pick<Target, 'patches' | 'series'> {
  const entries = globSync('rocketmq-{store,broker}-*.jar', { cwd: lib }).map((jar) =>
    Array.from(readFileSync(path.join(lib, jar), 'latin1').matchAll(directoryEntry)),
  );
  const namesIn = (own: readonly RegExpExecArray[], folder: string) =>
    own.flatMap(([, parent, name]) => (parent === folder ? name! : []));
  const digests = new Set(entries.map((own) => namesIn(own, 'series')[0]));
  return {
    patches: [...new Set(namesIn(entries.flat(), 'fixes'))].sort(),
    series: digests.size === 1 ? [...digests][0] : undefined,
  };
}
