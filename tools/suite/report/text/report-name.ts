import type { RunReport } from '../types.ts';

type Tested = Pick<RunReport, 'target' | 'roles' | 'guest' | 'labDefect' | 'fixes' | 'titles' | 'simulated'>;

/**
 * A title names at most this many fixes, and otherwise gives their count, because it is also used as a column heading.
 */
const namedFixesMax = 2;

/** A unique name for the combination that a run tested: `apache:5.3.3, broker reference, beside apache:4.9.7`. */
export function reportName({ target, roles, guest, labDefect, fixes, titles, simulated }: Tested): string {
  const named = (list: string) => targetDisplayNames(list, titles).join(',');
  const ofRoles = Object.entries(roles ?? {}).map(([role, list]) => `${role} ${named(list)}`);
  const beside = guest === null ? [] : [`beside ${named(guest)}`];
  const broken = labDefect === undefined ? [] : [`broken on purpose by ${labDefect}`];
  return [
    named(target),
    ...ofRoles,
    ...beside,
    ...broken,
    ...fixesText(fixes),
    ...(simulated ? ['simulated'] : []),
  ].join(', ');
}

/** The display title of what a run tested: `Apache RocketMQ 5.3.3 and 4.9.7`. */
export function reportTitle({ target, roles, guest, labDefect, fixes, titles, simulated }: Tested): string {
  const named = (list: string) => listTitle(targetDisplayNames(list, titles));
  const ofRoles = Object.entries(roles ?? {}).map(([role, list]) => `${roleTitles[role] ?? role} ${named(list)}`);
  const beside = guest === null ? [] : [`together with ${named(guest)}`];
  const broken = labDefect === undefined ? [] : [`with the injected defect ${labDefect}`];
  const fixed = fixes !== undefined && fixes.length > namedFixesMax ? [`with ${fixes.length} fixes`] : fixesText(fixes);
  return [named(target), ...ofRoles, ...beside, ...broken, ...fixed, ...(simulated ? ['simulated'] : [])].join(', ');
}

const fixesText = (fixes: Tested['fixes']) => (fixes === undefined ? [] : [`with fixes for ${fixes.join(', ')}`]);

const roleTitles: Readonly<Record<string, string>> = {
  namesrv: 'NameServers from',
  controller: 'controllers from',
  broker: 'brokers from',
};

const ownServers: Readonly<Record<string, string>> = {
  reference: 'the reference server',
  'reference:new': 'the reference server in 5.3.3 mode',
  'reference:old': 'the reference server in 4.9.7 mode',
};

/** Splits a `--target` list, replacing the path of each target file with its title. */
export function targetDisplayNames(list: string, titles: Tested['titles'] = {}): string[] {
  return list.split(',').map((item) => titles[item.trim()] ?? item);
}

function listTitle(names: readonly string[]): string {
  const releases = names.filter((name) => name.startsWith('apache:')).map((name) => name.slice('apache:'.length));
  const others = names.filter((name) => !name.startsWith('apache:')).map((name) => ownServers[name] ?? name);
  return [...(releases.length === 0 ? [] : [`Apache RocketMQ ${releases.join(' and ')}`]), ...others].join(' and ');
}
