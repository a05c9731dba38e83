// Resolves the names of servers, hosts and groups in a plan.
import { SetupError } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import type { Role } from '../../settings/role.ts';
import type { Effects } from '../effects.ts';
import {
  type StepSelector,
  selectorSynonyms,
  stepSelectors,
  type ServerSelection,
  rolesOfSelector,
} from './selectors.ts';

/** A server that a plan can name. */
export interface NameableServer {
  readonly name: string;
  readonly kind: StepSelector;
  readonly group: string | null;
  readonly hosts: readonly string[];
}

const synonyms: Readonly<Record<string, StepSelector>> = selectorSynonyms;
export const selectorWords: readonly string[] = [...stepSelectors, ...Object.keys(synonyms)];
/** The order in which the servers of a host start. They stop in the reverse order. */
const startOrder: readonly Role[] = ['namesrv', 'controller', 'broker'];
const namesShownMax = 12;

/**
 * Resolves the selectors and names in a step. Returns one selection for each selector, and one for each kind of named
 * server. Throws `SetupError` without a file and line, which the caller adds.
 * @param servers the servers of the user's cluster. Absent in a scenario
 */
export function resolveSelections(
  written: string | readonly string[],
  servers: readonly NameableServer[] | undefined,
  { process }: Effects = {},
): ServerSelection[] {
  const words = [written].flat();
  const named = new Set<NameableServer>();
  const selected: ServerSelection[] = [];
  for (const word of words) {
    const selection = selectorIn(word, servers);
    if (selection !== null) selected.push(selection);
    else for (const server of serversNamed(word, servers)) named.add(server);
  }
  const rank = ({ kind }: NameableServer) =>
    startOrder.indexOf(rolesOfSelector(kind)[0]!) * (process === 'stops' ? -1 : 1);
  const byKind = Map.groupBy(
    [...named].toSorted((a, b) => rank(a) - rank(b)),
    ({ kind }) => kind,
  );
  for (const [on, same] of byKind) {
    const groups = [...new Set(same.flatMap(({ group }) => group ?? []))];
    selected.push({ on, names: same.map(({ name }) => name), groups: groups.length === 0 ? undefined : groups });
  }
  return selected;
}

/** A selector such as `slaves` or `slaves of broker-a`; null for any other word. */
function selectorIn(word: string, servers: readonly NameableServer[] | undefined): ServerSelection | null {
  const [, selector = word, group] = /^(masters?|slaves?|replicas|brokers) of (.+)$/.exec(word) ?? [];
  if (!selectorWords.includes(selector)) return null;
  const on = synonyms[selector] ?? (selector as StepSelector);
  return group === undefined ? { on } : { on, groups: [serversNamed(`group ${group}`, servers)[0]!.group!] };
}

/**
 * Returns the servers that a name refers to. A bare name means a server, or else a group, or else a host. The prefixes
 * `group` and `host` make the meaning explicit.
 */
function serversNamed(word: string, servers: readonly NameableServer[] = []): readonly NameableServer[] {
  const [, prefix, name = word] = /^(group|host) (.+)$/.exec(word) ?? [];
  const found = [
    prefix === undefined ? servers.filter((server) => server.name === name) : [],
    prefix === 'host' ? [] : servers.filter(({ group, kind }) => group === name && kind === 'replicas'),
    prefix === 'host' ? [] : servers.filter(({ group }) => group === name),
    prefix === 'group' ? [] : servers.filter(({ hosts }) => hosts.includes(name)),
  ].find(({ length }) => length > 0);
  if (found === undefined) throw new SetupError(unknownNameText(word, servers));
  return found;
}

function unknownNameText(word: string, servers: readonly NameableServer[]): string {
  const names = {
    Servers: servers.map(({ name }) => name),
    Groups: [...new Set(servers.flatMap(({ group }) => group ?? []))],
    Hosts: [...new Set(servers.flatMap(({ hosts }) => hosts))],
  };
  const hint = didYouMean(word, [...selectorWords, ...Object.values(names).flat()]);
  const selectors =
    'Selectors: master, slaves, replicas, NameServers, controllers, and those in docs/reference/verbs.md.';
  if (servers.length === 0)
    return `"${word}" is not a selector.${hint} ${selectors} Only rehearse knows servers by name.`;
  const lists = Object.entries(names).map(
    ([kind, all]) => `${kind}: ${all.slice(0, namesShownMax).join(', ')}${all.length > namesShownMax ? ', …' : '.'}`,
  );
  return `"${word}" is no server, group or host in your files.${hint} ${lists.join(' ')} ${selectors}`;
}
