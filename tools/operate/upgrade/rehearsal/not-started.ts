import path from 'node:path';
import { lastLines } from '../../../lab/machine/processes.ts';
import { processOf, type Site, type SiteMember } from '../../../lab/upgrade/site.ts';

/** The cluster did not come up as it is before the upgrade: nothing was rehearsed. The message says who is to blame. */
export class NotStarted extends Error {
  override name = 'NotStarted';
}

/** The logs of so many processes are enough to show the cause. */
const shownMax = 3;
const linesMost = 8;

/**
 * What did not come up, with the end of each log.
 * @param reason what the rehearsal waited for in vain
 * @param shown how the user reaches the logs
 * @param faults what the doctor finds in the user's files that may be the reason
 */
export async function notStarted(
  site: Site,
  reason: string,
  {
    evidenceFolder,
    shown,
    faults,
  }: { readonly evidenceFolder: string; readonly shown: (file: string) => string; readonly faults: readonly string[] },
): Promise<NotStarted> {
  const silent = await silentOf(site);
  const logs = silent.slice(0, shownMax).map((member) => {
    const { logFile } = processOf(member);
    const lines = lastLines(logFile).split('\n').slice(-linesMost);
    return [`Last lines of ${shown(logFile)}:`, ...lines.map((line) => `    ${line}`)].join('\n');
  });
  const names = silent.map(({ name }) => name).join(', ');
  const who = silent.length === 0 ? '' : ` Not responding: ${names}.`;
  const [first] = reason.split('\n');
  return new NotStarted(
    [
      `The cluster did not start in its pre-upgrade state, so nothing was rehearsed.${who}`,
      ...faults,
      `Waited for: ${first}`,
      ...logs,
      `All logs, and the configuration files that were used: ${shown(evidenceFolder)}${path.sep}`,
    ].join('\n'),
  );
}

/** Processes that ended, do not answer, or are brokers that no NameServer lists. */
async function silentOf(site: Site): Promise<SiteMember[]> {
  const started = site.members.filter((member) => processOf(member).state !== 'ready to start');
  const answers = await Promise.all(started.map((member) => isThere(member, site).catch(() => false)));
  return started.filter((_, i) => !answers[i]);
}

async function isThere(member: SiteMember, site: Site): Promise<boolean> {
  if (processOf(member).state !== 'running' || !(await member.prepared.isReady())) return false;
  if (member.group === null) return true;
  const listings = await site.observer.listings(member.group);
  return listings.some(({ master, slaves }) => master === member.address || slaves.includes(member.address));
}
