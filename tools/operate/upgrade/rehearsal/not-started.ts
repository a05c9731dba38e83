import path from 'node:path';
import { lastLinesOfFile } from '../../../lab/machine/processes.ts';
import { processOf, type Site, type SiteMember } from '../../../lab/upgrade/site.ts';

/**
 * The cluster did not start in its pre-upgrade state, so nothing was rehearsed. The message names the servers that
 * failed.
 */
export class ClusterNotStarted extends Error {
  override name = 'ClusterNotStarted';
}

const shownMax = 3;
const linesMost = 8;

/**
 * Builds the error that lists the servers that did not start, with the end of each log.
 * @param reason the condition that timed out
 * @param shown formats a path for the user
 * @param faults the doctor's findings in the user's files that may be the cause
 */
export async function clusterNotStartedError(
  site: Site,
  reason: string,
  {
    evidenceFolder,
    shown,
    faults,
  }: { readonly evidenceFolder: string; readonly shown: (file: string) => string; readonly faults: readonly string[] },
): Promise<ClusterNotStarted> {
  const silent = await silentOf(site);
  const logs = silent.slice(0, shownMax).map((member) => {
    const { logFile } = processOf(member);
    const lines = lastLinesOfFile(logFile).split('\n').slice(-linesMost);
    return [`Last lines of ${shown(logFile)}:`, ...lines.map((line) => `    ${line}`)].join('\n');
  });
  const names = silent.map(({ name }) => name).join(', ');
  const who = silent.length === 0 ? '' : ` Not responding: ${names}.`;
  const [first] = reason.split('\n');
  return new ClusterNotStarted(
    [
      `The local copy of the cluster did not start in its pre-upgrade state, so nothing was rehearsed.${who}`,
      ...faults,
      `Waited for: ${first}`,
      ...logs,
      `All logs, and the configuration files that were used: ${shown(evidenceFolder)}${path.sep}`,
    ].join('\n'),
  );
}

/** Returns the members that exited, do not respond, or are brokers that no NameServer lists. */
async function silentOf(site: Site): Promise<SiteMember[]> {
  const started = site.members.filter((member) => processOf(member).state !== 'ready to start');
  const answers = await Promise.all(started.map((member) => isThere(member, site).catch(() => false)));
  return started.filter((_, i) => !answers[i]);
}

async function isThere(member: SiteMember, site: Site): Promise<boolean> {
  if (processOf(member).state !== 'running' || !(await member.prepared.isReady())) return false;
  if (member.group === null) return true;
  const listings = await site.cluster.observer.listings(member.group);
  return listings.some(({ master, slaves }) => master === member.address || slaves.includes(member.address));
}
