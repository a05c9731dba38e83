import assert from 'node:assert/strict';
import { appendFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { inLanguage } from '../../../base/text/language.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from '../testing/containers.fixture.ts';
import { nightSite } from '../testing/night-site.fixture.ts';
import { Rehearsal } from './rehearsal.ts';
import { type RehearseArguments, resolveRequest } from './request.ts';
import { digestOfInputs } from './saved-rehearsal.ts';

async function digestOf(folder: string, more: Partial<RehearseArguments> = {}): Promise<string> {
  await using held = new AsyncDisposableStack();
  const defaults = { from: 'reference:old', profile: 'documented', seed: 1, wayBack: true, failover: true };
  const options = { ...defaults, ...more, dryRun: true } as const;
  const request = { paths: [path.join(folder, 'site')], options, argv: [], evidenceFolder: path.join(folder, 'run') };
  const ignore = () => undefined;
  const { settings } = await resolveRequest(request, held, ignore);
  await using rehearsal = await Rehearsal.prepare({ ...settings, onEvent: ignore, onProgress: ignore });
  return digestOfInputs(options, settings, rehearsal, ({ name }) => name);
}

test('the inputs of a rehearsal are its files, steps and options, but not what is accepted or printed', async () => {
  await using folder = await temporaryFolder();
  writeFiles(path.join(folder.path, 'site'), nightSite());
  const accept = path.join(folder.path, 'accept.yaml');
  writeFileSync(accept, '- { finding: upgrade/half-written-message-survives-crash, reason: agreed }');
  const first = await digestOf(folder.path);
  assert.equal(await inLanguage('zh-CN', () => digestOf(folder.path, { accept, verbose: true })), first);
  const changes: Partial<RehearseArguments>[] = [
    { seed: 2 },
    { profile: 'compressed' },
    { wayBack: false },
    { group: ['broker-a'] },
    { set: ['maxMessageSize=1000000'] },
    { configure: ['flushDiskType=ASYNC_FLUSH'] },
    { without: ['timer'] },
  ];
  for (const change of changes) assert.notEqual(await digestOf(folder.path, change), first, JSON.stringify(change));
  appendFileSync(path.join(folder.path, 'site/a0/broker.conf'), 'sendMessageThreadPoolNums=3\n');
  assert.notEqual(await digestOf(folder.path), first);
});
