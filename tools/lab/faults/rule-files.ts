// Files of Byteman rules change the code of a real release for a whole run: they fix a known issue, or plant a defect.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { SetupError } from '../../base/errors.ts';
import { type Role, roles } from '../settings/role.ts';

/** The absolute paths of Byteman's jar, and of the rule files by target name and role. */
export interface RunBytemanRules {
  /** The path of Byteman's jar, or null if there are no rule files. */
  readonly agent: string | null;
  /** The known issues that the rules remove, or that the build does not have. */
  readonly fixes: readonly string[];
  readonly files: Readonly<Record<string, Partial<Record<Role, readonly string[]>>>>;
}

/** The environment variable that passes the rules to the processes and threads that start a run's servers. */
const variable = 'SWITCHLAB_RULES';

export function setActiveBytemanRules(rules: RunBytemanRules | null): void {
  if (rules === null) delete process.env[variable];
  else process.env[variable] = JSON.stringify(rules);
}

export function activeBytemanRules(): RunBytemanRules | null {
  const text = process.env[variable];
  return text === undefined ? null : (JSON.parse(text) as RunBytemanRules);
}

/** The packages that only one role loads. */
const packagesOf: Readonly<Record<Role, RegExp>> = {
  namesrv: /^org\.apache\.rocketmq\.namesrv\./,
  controller: /^org\.apache\.rocketmq\.controller\./,
  broker: /^org\.apache\.rocketmq\.(broker|store)\./,
};

/** The roles whose servers must load a rule file. Other roles run without it, because Byteman slows down startup. */
export function rolesNeedingRuleFile(file: string): Role[] {
  const owners = clausesOf(file, '(?:CLASS|INTERFACE)').map((name) =>
    roles.find((role) => packagesOf[role].test(name)),
  );
  return roles.filter((role) => owners.some((owner) => owner === undefined || owner === role));
}

const checkMs = 120_000;

/**
 * Throws `SetupError` unless every rule parses, finds its class, method and location in the jars, and has correct
 * types. In a server, Byteman would skip such a rule.
 * @param title the name of the jars' release in the error
 */
export async function assertRulesMatch(
  files: readonly string[],
  { agent, jars, title }: { readonly agent: string; readonly jars: string; readonly title: string },
): Promise<void> {
  const empty = files.find((file) => clausesOf(file, 'RULE').length === 0);
  if (empty !== undefined) throw new SetupError(`${empty} contains no Byteman rule.`);
  const names = files.flatMap((file) => clausesOf(file, 'RULE'));
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined)
    throw new SetupError(`Two Byteman rules are named "${twice}", so one would replace the other: rename one.`);
  const classPath = [agent, path.join(jars, '*')].join(path.delimiter);
  const args = ['-XX:TieredStopAtLevel=1', '-cp', classPath, 'org.jboss.byteman.check.TestScript', ...files];
  const { all } = await execa('java', args, { all: true, reject: false, timeout: checkMs });
  const checked = new Set(Array.from(all.matchAll(/^Type checked rule "(.+)"/gm), ([, name]) => name));
  // Treat warnings as errors, because Byteman only warns about a rule that matches no method.
  const complaints = all.match(/^(ERROR|WARNING|org\.jboss\.byteman\.rule\.exception)\b.*/gm) ?? [];
  if (complaints.length === 0 && names.every((name) => checked.has(name))) return;
  const details = complaints.length > 0 ? complaints : all.trim().split('\n');
  throw new SetupError(
    [`Byteman rules do not match the code of ${title}. Adapt them, or run without them.`, ...details].join('\n  '),
  );
}

function clausesOf(file: string, keyword: string): string[] {
  const clauses = readFileSync(file, 'utf8').matchAll(new RegExp(String.raw`^\s*${keyword}[ \t]+(.+)`, 'gm'));
  return Array.from(clauses, ([, value]) => value!.trim());
}
