import path from 'node:path';
import { importAll } from '../../../base/paths/import-all.ts';
import type { KnownRule, Rule } from '../rule.ts';

const modules = await importAll('tools/operate/doctor/rules/D*/rule.ts');

/**
 * The names of the rule folders, one for each rule. For example, the folder `D04-controller-addr` holds the rule with
 * the id D4 and the name controller-addr.
 */
export const ruleFolders = Object.keys(modules).map((file) => path.basename(path.dirname(file)));

export const rules: readonly KnownRule[] = Object.values(modules).map((module, i) => {
  const { rule } = module as { rule: Rule };
  const [, number, name] = /^D(\d+)-(.+)$/.exec(ruleFolders[i]!)!;
  return Object.assign({ id: `D${Number(number)}`, name: name! }, rule);
});
