// Checks the generated parts of the README and the manual. It loads every step definition, and so needs a process of its own.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { currentHashes } from '../conformance/current-hashes.ts';
import { generatedPages } from './pages.ts';

test('the generated pages are up to date', async () => {
  for (const [file, text] of generatedPages(await currentHashes()))
    assert.equal(readFileSync(file, 'utf8'), text, 'run node tools/suite/published/write-pages.ts');
});
