import path from 'node:path';
import type { FileAccess } from '../reader.ts';
import { readYamlTrees } from '../yaml-tree.ts';

export interface InventoryHost {
  readonly name: string;
  readonly groups: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
}

type Variable = readonly [name: string, value: string];

const inventoryNames = ['hosts', 'hosts.ini', 'inventory', 'inventory.ini', 'inventory/hosts', 'inventory/hosts.ini'];
/**
 * How many parent folders are searched for an inventory. The usual template folder, `roles/<role>/templates`, is three
 * levels below it.
 */
const levelsMax = 4;

/** The hosts of the nearest INI inventory at or above `folder`, with their variables; none without an inventory. */
export function nearestInventoryHosts(folder: string, around: FileAccess): InventoryHost[] {
  for (let level = 0; level <= levelsMax; level++)
    for (const name of inventoryNames) {
      const file = path.join(folder, '../'.repeat(level), name);
      const text = around.text(file);
      if (text !== null && /^\[[\w-]+\]/m.test(text)) return hostsOf(sectionsOf(text), path.dirname(file), around);
    }
  return [];
}

function sectionsOf(text: string): ReadonlyMap<string, readonly string[]> {
  let lines: string[] = [];
  const sections = new Map([['ungrouped', lines]]);
  for (const line of text.split('\n').map((raw) => raw.trim())) {
    const name = /^\[([^\]]+)\]/.exec(line)?.[1];
    if (name !== undefined) sections.set(name, (lines = sections.get(name) ?? []));
    else if (/^[^#;]/.test(line)) lines.push(line);
  }
  return sections;
}

function hostsOf(sections: ReadonlyMap<string, readonly string[]>, folder: string, around: FileAccess) {
  const entries = [...sections]
    .filter(([group]) => !group.includes(':'))
    .flatMap(([group, lines]) => lines.map((line) => ({ group, name: line.split(/\s/)[0]!, line })));
  return [...Map.groupBy(entries, ({ name }) => name)].map(([name, hostEntries]): InventoryHost => {
    const groups = withParents(new Set(hostEntries.map(({ group }) => group)), sections);
    // Collect the variables in Ansible's order of precedence, from lowest to highest, so that later entries override
    // earlier ones.
    const variables = new Map<string, string>([
      ...groups.flatMap((group) => (sections.get(`${group}:vars`) ?? []).flatMap(groupVariable)),
      ...groups.flatMap((group) => fileVariables(path.join(folder, 'group_vars', group), around)),
      ...hostEntries.flatMap(({ line }) => hostVariables(line)),
      ...fileVariables(path.join(folder, 'host_vars', name), around),
      ['inventory_hostname', name],
    ]);
    return { name, groups, variables };
  });
}

/**
 * Returns the groups together with all of their ancestors, in the order in which Ansible applies their variables: by
 * depth below `all`, and then by name.
 */
function withParents(groups: Set<string>, sections: ReadonlyMap<string, readonly string[]>): string[] {
  const links: { parent: string; child: string }[] = [];
  for (const child of groups)
    for (const [name, children] of sections) {
      if (!name.endsWith(':children') || !children.includes(child)) continue;
      const parent = name.split(':')[0]!;
      links.push({ parent, child });
      groups.add(parent);
    }
  const depths = new Map(Array.from(groups, (group) => [group, group === 'all' ? 0 : 1]));
  const depthOf = (group: string) => depths.get(group)!;
  // No chain of parents is longer than the number of groups. That bound also ends the loop if the groups form a cycle.
  for (let pass = 0; pass < groups.size; pass++)
    for (const { parent, child } of links) depths.set(child, Math.max(depthOf(child), depthOf(parent) + 1));
  return ['all', ...[...groups].sort((a, b) => depthOf(a) - depthOf(b) || (a < b ? -1 : 1))];
}

const unquoted = (value: string) => value.replace(/^(["'])(.*)\1$/, '$2');

function groupVariable(line: string): Variable[] {
  const [, name, value] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
  return name === undefined ? [] : [[name, unquoted(value!)]];
}

function hostVariables(line: string): Variable[] {
  const assignments = line.replace(/\s#.*$/, '').matchAll(/\s(\w+)=("[^"]*"|'[^']*'|\S*)/g);
  return [...assignments].map(([, name, value]) => [name!, unquoted(value!)]);
}

function fileVariables(stem: string, around: FileAccess): Variable[] {
  const files = [stem, `${stem}.yml`, `${stem}.yaml`, ...around.names(stem).map((name) => path.join(stem, name))];
  return files.flatMap((file) => {
    const trees = readYamlTrees(around.text(file) ?? '');
    const entries = 'why' in trees ? [] : (trees[0]?.entries ?? []);
    return entries.flatMap(([name, { text: value }]): Variable[] => (value === null ? [] : [[name, value]]));
  });
}
