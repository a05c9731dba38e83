// A site is a set of hosts that can fail or be cut off together, such as a data centre.
import { SetupError } from './errors.ts';
import { toPrintableLine } from './text/one-line.ts';

/** The hosts of each site, or patterns for them. A site without hosts has only clients. */
export type HostsBySite = Readonly<Record<string, readonly string[]>>;

/** The pattern of a valid site name. Names are restricted because they become part of producer group names. */
export const siteNamePattern = /^[A-Za-z0-9][\w-]*$/;

export const siteOption = [
  '--site <name=hosts...>',
  'the hosts or files in each site, such as east=mq1,mq2 or "west=*.west.example.com"',
] as const;

type NamedHosts = ReadonlyMap<string, readonly string[]>;

const namedMost = 12;

/** Parses the values of `--site`. Throws `SetupError`. */
export function parseSites(texts: readonly string[]): HostsBySite {
  const sites = new Map<string, string[]>();
  for (const text of texts) {
    const [, name = '', list = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
    if (!siteNamePattern.test(name))
      throw new SetupError(
        `--site ${toPrintableLine(text)}: expected name=host,host, with a name of letters, digits, _ and -.`,
      );
    sites.set(name, [...(sites.get(name) ?? []), ...splitHosts(list)]);
  }
  return Object.fromEntries(sites);
}

export function splitHosts(list: string): string[] {
  return list.split(',').flatMap((host) => host.trim() || []);
}

/**
 * Expands the host patterns of each site, in which `*` matches any text. Throws `SetupError` unless every pattern
 * matches and every host is in exactly one site. An empty set of sites is valid.
 * @param needed the hosts that must be in a site, each with its aliases (the configuration files of its servers)
 * @param optional hosts that may be in a site
 */
export function resolveSites(patterns: HostsBySite, needed: NamedHosts, optional: NamedHosts = new Map()): HostsBySite {
  const all = [...new Set([...needed.keys(), ...optional.keys()])];
  const aliasesOf = (host: string) => [host, ...(needed.get(host) ?? []), ...(optional.get(host) ?? [])];
  const matching = (site: string, pattern: string) => {
    const found = all.filter((host) => aliasesOf(host).some((name) => matches(pattern, name)));
    if (found.length > 0) return found;
    throw new SetupError(
      `Site ${site}: no host or file matches ${toPrintableLine(pattern)}. The hosts are ${namesOf(all)}.`,
    );
  };
  const sites = Object.entries(patterns).map(
    ([site, sitePatterns]) => [site, [...new Set(sitePatterns.flatMap((pattern) => matching(site, pattern)))]] as const,
  );
  const sitesOf = (host: string) => sites.filter(([, siteHosts]) => siteHosts.includes(host)).map(([site]) => site);
  const twice = all.find((host) => sitesOf(host).length > 1);
  if (twice !== undefined)
    throw new SetupError(`${toPrintableLine(twice)} is in the sites ${sitesOf(twice).join(' and ')}: keep it in one.`);
  const nowhere = sites.length === 0 ? [] : [...needed.keys()].filter((host) => sitesOf(host).length === 0);
  if (nowhere.length > 0) throw new SetupError(`Every host needs a site: add ${namesOf(nowhere)} to one.`);
  return Object.fromEntries(sites);
}

export function siteOfHost(sites: HostsBySite, host: string): string | null {
  return Object.entries(sites).find(([, hosts]) => hosts.includes(host))?.[0] ?? null;
}

function matches(pattern: string, name: string): boolean {
  const [first, ...parts] = pattern.toLowerCase().split('*') as [string, ...string[]];
  const text = name.toLowerCase();
  const last = parts.pop();
  if (last === undefined) return text === first;
  let from = first.length;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return text.startsWith(first) && text.slice(from).endsWith(last);
}

function namesOf(hosts: readonly string[]): string {
  const more = hosts.length > namedMost ? ` and ${hosts.length - namedMost} more` : '';
  return hosts.slice(0, namedMost).map(toPrintableLine).join(', ') + more;
}
