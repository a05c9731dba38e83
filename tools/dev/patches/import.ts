// Replaces the patches and their tests in `matrix/fixes` with the commits of a checkout. See
// docs/patches.md.
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { seriesDigest } from '../../model/known-issues/patches.ts';
import { importPatchSeries } from './import-series.ts';

try {
  const [checkout, base, ...rest] = process.argv.slice(2);
  if (checkout === undefined || base === undefined || rest.length > 0)
    throw new SetupError('Usage: node tools/dev/patches/import.ts <checkout of RocketMQ> <commit of the release>');
  const { written, removed } = importPatchSeries(checkout, base, path.join(projectRoot, 'matrix/fixes'));
  for (const name of written) console.log(`Wrote matrix/fixes/${name}`);
  for (const name of removed) console.log(`Removed matrix/fixes/${name}`);
  if (written.length + removed.length === 0) console.log('No file has changed.');
  console.log(`The series makes build ${seriesDigest()}.`);
} catch (thrown) {
  if (!(thrown instanceof SetupError)) throw thrown;
  console.error(thrown.message);
  process.exitCode = 3;
}
