import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { copyTree, filesOfTree } from '../machine/sparse-copy.ts';
import type { FaultyProcess } from './faulty-server.ts';
import { removeOwned } from '../machine/ownership.ts';

/** How long the server keeps running after its disk has stopped accepting writes. */
const lastMomentMs = 500;

/**
 * Simulates a power loss of Switchlab's own server: snapshots its files, lets it run briefly with a stalled disk, kills
 * it, and restores the snapshot.
 * @param folder the server's data, and the place for its fault files
 */
export async function losePower(process: FaultyProcess, folder: string): Promise<void> {
  const kept = `${folder}-on-disk`;
  process.pause();
  const names = (await filesOfTree(folder)).map(({ name }) => name);
  await copyTree(names.map((name) => [path.join(folder, name), path.join(kept, name)]));
  writeFileSync(path.join(folder, 'stalled-disk'), '2');
  process.resume();
  await delay(lastMomentMs);
  await process.kill();
  for (const { name } of await filesOfTree(folder)) if (!names.includes(name)) rmSync(path.join(folder, name));
  // Restore into the same files. With new inodes, the audit would conclude that the log was copied from another broker.
  await copyTree(names.map((name) => [path.join(kept, name), path.join(folder, name)]));
  removeOwned(kept, 'private');
}
