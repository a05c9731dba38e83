import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { silentLog } from '../../base/log.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { CopiedTopicDeletions } from './copied-deletions.ts';

const dayMs = 86_400_000;

test('a deletion survives restarts for as long as the store has queues of its topic', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'deletions-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  const restart = () => new CopiedTopicDeletions(new ConfigFolder(root, silentLog));

  restart().add(['Orders', 'Empty'], dayMs, new Set(['Orders']));
  assert.equal(restart().timeOf('Empty'), dayMs);

  restart().add(['Invoices'], 2 * dayMs, new Set(['Orders']));
  assert.equal(restart().timeOf('Orders'), dayMs);
  assert.equal(restart().timeOf('Invoices'), 2 * dayMs);
  assert.equal(restart().timeOf('Empty'), undefined);
});
