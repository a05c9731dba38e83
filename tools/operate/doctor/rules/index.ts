import { readdirSync } from 'node:fs';
import { moduleExtension } from '../../../base/paths/project-root.ts';
import type { KnownRule, Rule } from '../rule.ts';

/**
 * The names of the rule folders, one for each rule. For example, the folder `D04-controller-addr` holds the rule with
 * the id D4 and the name controller-addr.
 */
export const ruleFolders = readdirSync(import.meta.dirname)
  .filter((name) => /^D\d+-/.test(name))
  .sort();

export const rules: readonly KnownRule[] = await Promise.all(
  ruleFolders.map(async (folder) => {
    const { rule } = (await import(`./${folder}/rule${moduleExtension}`)) as { rule: Rule };
    const [, number, name] = /^D(\d+)-(.+)$/.exec(folder)!;
    return Object.assign({ id: `D${Number(number)}`, name: name! }, rule);
  }),
);
