import { homedir } from 'node:os';
import path from 'node:path';

export function cacheRoot(): string {
  return path.join(process.env.XDG_CACHE_HOME || path.join(homedir(), '.cache'), 'rocketmq-switchlab');
}

/** The folder for the state of clusters started by `cluster up`. */
export function stateRoot(): string {
  return path.join(process.env.XDG_STATE_HOME || path.join(homedir(), '.local', 'state'), 'rocketmq-switchlab');
}
