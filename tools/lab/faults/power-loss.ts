import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { copyTree, filesOfTree } from '../machine/sparse-copy.ts';
import type { FaultyProcess } from './faulty-server.ts';
import { removeOwned } from '../machine/ownership.ts';

/** How long the server keeps running while nothing reaches its disk any more, ms. */
const lastMomentMs = 500;

/**
 * Kills Switchlab's own server so that it finds what a loss of power leaves: its files as they were when its disk took something for the last time.
 * It serves on for a moment after that, without a flush that ends.
 * @param folder all its data; it also finds the lab's orders there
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
  // Into the same files: a log in new ones would look as if it had been copied from another broker.
  await copyTree(names.map((name) => [path.join(kept, name), path.join(folder, name)]));
  removeOwned(kept, 'private');
}
