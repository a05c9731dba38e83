import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { assertLinksWork } from './links.fixture.ts';
import { copyManual } from './manual.ts';

test('the package and the archive have every file that their manual links to', async () => {
  await using folder = await temporaryFolder();
  copyManual(folder.path);
  assertLinksWork(folder.path);
});
