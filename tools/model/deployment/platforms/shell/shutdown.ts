import path from 'node:path';
import type { FileAccess } from '../reader.ts';
import type { Role } from '../../role.ts';
import { isSystemdUnit } from './script-text.ts';
import type { FileLocation } from '../workload.ts';

/**
 * Finds the `mqshutdown` call that stops the process of a unit or script. Looks in `ExecStop` and the script that it
 * names, in the start script itself, and in a sibling script named with `stop` or `shutdown` instead of `start`.
 */
export function findShutdownCall(file: string, role: Role, around: FileAccess): FileLocation | undefined {
  const call = new RegExp(String.raw`\bmqshutdown["']?\s+${role}\b`);
  const linesOf = (name: string) =>
    (around.text(name) ?? '').split('\n').map((text, i) => ({ text: text.replace(/(^|\s)#.*/, ''), line: i + 1 }));
  const callIn = (name: string) => linesOf(name).find(({ text }) => call.test(text));
  const folder = path.dirname(file);
  const names = around.names(folder);
  if (isSystemdUnit(file)) {
    const runsCall = (word: string) =>
      names.includes(path.posix.basename(word)) && callIn(path.join(folder, path.posix.basename(word))) !== undefined;
    const stop = linesOf(file).find(
      ({ text }) => /^\s*ExecStop\s*=/.test(text) && (call.test(text) || text.split(/[\s="']+/).some(runsCall)),
    );
    return stop && { path: file, line: stop.line };
  }
  const paired = ['stop', 'shutdown'].map((verb) => path.basename(file).replace('start', verb));
  const scripts = [file, ...paired.filter((name) => names.includes(name)).map((name) => path.join(folder, name))];
  return scripts.flatMap((name) => {
    const found = callIn(name);
    return found === undefined ? [] : [{ path: name, line: found.line }];
  })[0];
}
