import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { writeToolsAccount } from '../../lab/access/tools-account.ts';
import { clusterFolder, type LocalCluster } from '../../lab/local-cluster/state.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { commandsToTry } from './commands-to-try.ts';

test('suggested commands quote a folder whose name contains a space', async (t) => {
  await using folder = await temporaryFolder();
  const { XDG_STATE_HOME: before = '' } = process.env;
  t.after(() => (process.env.XDG_STATE_HOME = before));
  process.env.XDG_STATE_HOME = path.join(folder.path, 'my state');
  writeToolsAccount({ accessKey: 'a', secretKey: 'b' }, clusterFolder());
  const server = { name: 'namesrv-0', role: 'namesrv', address: '127.0.0.1:9876', group: null };
  const [line] = commandsToTry(null, { processes: [{ servers: [server] }] } as unknown as LocalCluster);
  assert.ok(line!.startsWith(`ROCKETMQ_HOME='${clusterFolder()}' npm run watch -- 127.0.0.1:9876`), line);
});
