import { ScenarioError } from '../../base/errors.ts';
import type { NetworkArea } from '../cluster/network.ts';
import type { Trial } from './trial.ts';

/** Matches the phrases for a host or a site in a step. */
export const hostOrSitePattern = '(?:site|host) "[^"]+"';
export const hostOrSiteExamples = ['site "east"', 'host "mq-1"'];

export function isHostOrSitePhrase(phrase: string): boolean {
  return new RegExp(`^${hostOrSitePattern}$`).test(phrase);
}

/** The host or site that a phrase names. Throws `ScenarioError` if it does not exist or has no servers. */
export function resolveHostOrSite(trial: Trial, phrase: string): NetworkArea {
  const name = phrase.slice(phrase.indexOf('"') + 1, -1);
  const area = phrase.startsWith('site') ? siteArea(trial, name) : hostArea(trial, name);
  if (area.servers.length === 0)
    throw new ScenarioError(`This step needs servers in ${area.name}, which has only clients.`);
  return area;
}

export function siteArea({ cluster: { plan, placement } }: Trial, site: string): NetworkArea {
  if (!placement.sites.includes(site)) {
    const known =
      placement.sites.length === 0
        ? 'Add "sites" to its topology, or "Given the sites" before its configuration files.'
        : `Its sites are ${placement.sites.join(', ')}.`;
    throw new ScenarioError(`This cluster has no site "${site}". ${known}`);
  }
  const servers = plan.servers.filter(({ process }) => placement.of(process).site === site);
  return { name: `site ${site}`, servers, site };
}

function hostArea({ cluster: { plan, placement } }: Trial, host: string): NetworkArea {
  if (!placement.hosts.includes(host))
    throw new ScenarioError(`This cluster has no host "${host}". Its hosts are ${placement.hosts.join(', ')}.`);
  const servers = plan.servers.filter(({ process }) => placement.of(process).host === host);
  return { name: `host ${host}`, servers, site: null };
}
