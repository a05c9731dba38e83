// Makes a server's log small enough to keep. Entries are dropped only because they repeat, never because of their
// content, so misleading lines remain.
import { homedir, hostname, networkInterfaces, tmpdir } from 'node:os';
import { SetupError } from '../../base/errors.ts';
import { maskSecrets } from '../../base/secrets.ts';
import { localTimeText } from './injections.ts';

/**
 * Of log entries that differ only in their numbers, the first 20 are kept, then one per `intervalMs`, and the last one.
 */
const keptOfKind = 20;
const intervalMs = 5000;
const dayMs = 24 * 60 * 60 * 1000;
const header = /^(\d\d:\d\d:\d\d\.\d{3}) ([A-Z]+ \S+) /;

/**
 * Returns the trimmed log without secrets, and without the paths, name and addresses of this machine. The lab's headers
 * have no date, so they are rewritten in Apache's default layout, with the logger in place of the thread.
 */
export function trimAndAnonymizeLog(log: string, folder: string, startedMs: number): string {
  // Remove the lines in which the lab logged the command line of each server start.
  const withoutHeaders = log.replaceAll(/^--- .*\n/gm, '');
  const entries = anonymizeLog(withoutHeaders, folder)
    .split(/^(?=\d\d:\d\d:\d\d\.\d{3} )/m)
    .map((text) => {
      const [start = '', time, origin] = header.exec(text) ?? [];
      const message = maskSecrets(text.slice(start.length)).replaceAll(/\bSignature=[^\s,}]+/g, 'Signature=***');
      if (time === undefined) return { kind: text, atMs: startedMs, text: message };
      const onFirstDay = Date.parse(`${localTimeText(startedMs).slice(0, 10)}T${time}`);
      const atMs = onFirstDay < startedMs - dayMs / 2 ? onFirstDay + dayMs : onFirstDay;
      const kind = `${origin} ${message.replaceAll(/[\da-f]*\d[\da-f]*/gi, '0')}`;
      return { kind, atMs, text: `${localTimeText(atMs).slice(0, 10)} ${time} ${origin} - ${message}` };
    });
  const kept = new Set<(typeof entries)[number]>();
  for (const same of Map.groupBy(entries, ({ kind }) => kind).values()) {
    let lastMs = 0;
    for (const [i, entry] of same.entries()) {
      if (i >= keptOfKind && i < same.length - 1 && entry.atMs - lastMs < intervalMs) continue;
      kept.add(entry);
      lastMs = entry.atMs;
    }
  }
  return entries.flatMap((entry) => (kept.has(entry) ? entry.text : [])).join('');
}

const ownAddresses = new Set(
  Object.values(networkInterfaces()).flatMap((all = []) =>
    all.flatMap((networkAddress) => (networkAddress.internal ? [] : networkAddress.address)),
  ),
);

function anonymizeLog(text: string, folder: string): string {
  const replaced = text
    .replaceAll(/\b\d+\.\d+\.\d+\.\d+\b/g, (address) => (ownAddresses.has(address) ? '198.51.100.1' : address))
    .replaceAll(folder, '/etc/rocketmq')
    .replaceAll(new RegExp(String.raw`${tmpdir()}(?:/switchlab-[\w-]+)*(?![\w-])`, 'g'), '/srv/lab')
    .replaceAll(`${homedir()}/.cache/rocketmq-switchlab`, '/opt/rocketmq')
    .replaceAll(new RegExp(String.raw`\b${hostname()}\b`, 'g'), 'lab-host');
  const left = [`${homedir()}/`, `/${folder.split('/')[1]}/${folder.split('/')[2]}/`].find((prefix) =>
    replaced.includes(prefix),
  );
  if (left !== undefined) throw new SetupError(`A log in ${folder} has a path below ${left}. Replace it in trim.ts.`);
  return replaced;
}
