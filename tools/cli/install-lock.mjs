// A lock that allows one installation at a time. It is a symbolic link whose target is the holder's pid, because a link
// and its target are created atomically. This file has no dependencies and runs on Node 18 and later.
import { mkdirSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';

/**
 * Acquires the lock, waiting while a live process holds it.
 * @param lock the path of the lock
 * @param onWaitingFor called once per holder, with its pid
 * @returns a function that releases the lock; it is also released when this process exits
 */
export async function acquireLock(lock, onWaitingFor = () => {}) {
  mkdirSync(path.dirname(lock), { recursive: true });
  let told = null;
  while (!tryAcquireLock(lock)) {
    const holder = holderOf(lock);
    if (holder === null) continue;
    if (!isAlive(holder)) {
      await removeStaleLock(lock, holder);
      continue;
    }
    if (told !== holder) onWaitingFor(holder);
    told = holder;
    await setTimeout(100);
  }
  const free = () => {
    process.off('exit', free);
    rmSync(lock, { force: true });
  };
  process.on('exit', free);
  return free;
}

/**
 * Removes a stale lock. This needs a second lock: if two processes find the holder dead, one could remove the lock that
 * the other has just acquired.
 */
async function removeStaleLock(lock, holder) {
  const free = await acquireLock(`${lock}.left`);
  if (holderOf(lock) === holder) rmSync(lock);
  free();
}

function tryAcquireLock(lock) {
  try {
    symlinkSync(String(process.pid), lock);
    return true;
  } catch (error) {
    if (error.code === 'EEXIST') return false;
    throw error;
  }
}

function holderOf(lock) {
  try {
    return Number(readlinkSync(lock));
  } catch (error) {
    if (error.code === 'ENOENT') return null;
    throw error;
  }
}

/**
 * Returns true if the lock's holder is still running. A lock with this process's pid counts as stale: in a container, a
 * new process often gets the pid of the previous one.
 */
function isAlive(pid) {
  if (pid === process.pid) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}
