// A jar that `matrix/fixes/patch.sh` has patched has an empty entry `META-INF/switchlab/fixes/<id>` for each issue that it fixes.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** A ZIP file stores names uncompressed. In its directory, each is followed by an extra field or the next `PK` record. */
const directoryEntry = /PK\cA\cB[^]{42}META-INF\/switchlab\/fixes\/([a-z\d-]+)/g;

/** The ids of the known issues that the jars in a folder list as patched. */
export function patchedIssuesIn(lib: string): string[] {
  const listed = globSync('rocketmq-{store,broker}-*.jar', { cwd: lib }).flatMap((jar) =>
    Array.from(readFileSync(path.join(lib, jar), 'latin1').matchAll(directoryEntry), ([, id]) => id!),
  );
  return [...new Set(listed)].sort();
}
