import path from 'node:path';
import { inferRole } from '../../read/roles.ts';
import type { Role } from '../../role.ts';
import { inferRoleFromNames } from '../image.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import type { FoundConf, UncheckedInput, LocatedSetting } from '../workload.ts';
import { nearestInventoryHosts, type InventoryHost } from './inventory.ts';

export const isJinjaTemplateName = (name: string) => /\.(conf|properties)\.(j2|jinja2?)$/i.test(name);

interface Template {
  readonly path: string;
  readonly role: Role;
  readonly pairs: readonly LocatedSetting[];
  /**
   * True if the template has Jinja statements, such as `{% if %}` or a loop. It is then unknown which lines the
   * generated file has.
   */
  readonly hasStatements: boolean;
  readonly isNamed: boolean;
}

/**
 * Reads Jinja templates of configurations: one configuration for each host of the inventory, with plain `{{ name }}`
 * filled in.
 */
export const ansibleReader: SourceReader = {
  accepts: isJinjaTemplateName,
  read(files, around) {
    const templates = files.flatMap(({ path: file, text, isNamed = false }): Template[] => {
      const pairs = around.pairs(file) ?? [];
      const role = inferRole(
        file,
        pairs.map(({ key }) => key),
      );
      return role === null ? [] : [{ path: file, role, pairs, isNamed, hasStatements: /\{[%#]|^\s*\{\{/m.test(text) }];
    });
    const confs: FoundConf[] = [];
    const leftOut: UncheckedInput[] = [];
    for (const template of templates) {
      const hosts = hostsFor(template, around);
      const why = whyNotFilled(template, templates, hosts);
      if (why === null) confs.push(...hosts.map((host) => confOf(template, host)));
      else if (template.isNamed) confs.push(confOf(template, null));
      else
        leftOut.push({
          path: template.path,
          line: 1,
          why: `it is a template, and ${why}: pass the files that it generates`,
          isUnresolved: true,
        });
    }
    return { confs, workloads: [], leftOut };
  },
};

function whyNotFilled(template: Template, all: readonly Template[], hosts: readonly InventoryHost[]): string | null {
  if (template.hasStatements) return 'it has Jinja statements or comments';
  if (hosts.length === 0) return 'no INI inventory near it lists its hosts';
  const isOneOfSeveral = all.some((other) => other !== template && other.role === template.role);
  return isOneOfSeveral ? 'only the playbook says which hosts get it' : null;
}

/**
 * Returns the inventory hosts that a template applies to: the hosts in groups named after its role or, if there are
 * none, the hosts that define all of its variables.
 */
function hostsFor({ path: file, role, pairs }: Template, around: FileAccess): InventoryHost[] {
  const hosts = nearestInventoryHosts(path.dirname(file), around);
  const named = hosts.filter(({ groups }) => groups.some((group) => inferRoleFromNames(group) === role));
  return named.length > 0 ? named : hosts.filter((host) => pairs.every((pair) => !filled(pair, host).isUnresolved));
}

/**
 * Builds the configuration that a template generates for `host`. If `host` is null, every variable stays unresolved.
 */
function confOf({ path: file, role, pairs, hasStatements }: Template, host: InventoryHost | null): FoundConf {
  const hostPairs = pairs.filter(({ key }) => !key.startsWith('{')).map((pair) => filled(pair, host));
  const conf = {
    path: file,
    within: null,
    role,
    pairs: hostPairs,
    isPartial: hasStatements,
    version: null,
    workload: null,
  };
  return host === null ? conf : { ...conf, within: host.name, host: host.name };
}

function filled(pair: LocatedSetting, host: InventoryHost | null): LocatedSetting {
  const value = pair.value.replaceAll(
    /\{\{\s*(\w+)\s*\}\}/g,
    (whole, name: string) => host?.variables.get(name) ?? whole,
  );
  return { ...pair, value, isUnresolved: /\{[{%]/.test(value) };
}
