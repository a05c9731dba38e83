import { globSync } from 'node:fs';
import path from 'node:path';
import { isMap, isNode, LineCounter, type Document } from 'yaml';
import type { z } from 'zod';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { switchlabCommand } from '../text/own-command.ts';
import { projectRoot } from '../paths/project-root.ts';
import { SetupError } from '../errors.ts';
import { resolveUserPath } from '../paths/user-folder.ts';
import { readInputText } from './input-file.ts';
import { inputLimits } from './input-limits.ts';
import { parsedValueOf } from './parsed-yaml.ts';
import { schemaErrorMap } from './schema-errors.ts';
import { didYouMean, sortBySimilarity } from '../text/nearest.ts';
import { parseYamlWithinLimits, describeBadWhitespace } from './yaml-documents.ts';

/**
 * Reads and validates a YAML file. Throws a `SetupError` that lists every error with its file, line and key.
 * @param where the file's name in messages; by default relative to the project's root
 */
export function readYaml<S extends z.ZodType>(file: string, schema: S, where = nameOf(file)): z.output<S> {
  return parseYaml(textOf(file, where), schema, where);
}

export function parseYaml<S extends z.ZodType>(text: string, schema: S, where: string): z.output<S> {
  const value = parsedValueOf(text);
  const checked = value === undefined ? null : schema.safeParse(value);
  // The messages for mistakes need the document, which has the lines.
  if (checked?.success) return checked.data;
  const lines = new LineCounter();
  const parsed = parseYamlWithinLimits(text, lines, { uniqueKeys: true });
  if ('why' in parsed) throw new SetupError(`${where}:${parsed.line} ${parsed.why}`);
  const [document, second] = parsed.documents as [Document, Document.Parsed?];
  if (second)
    throw new SetupError(`${where}:${lines.linePos(second.range[0]).line} begins a second document: remove it.`);
  const { success, data, error } = schema.safeParse(valueOf(document, where), { error: schemaErrorMap });
  if (success) return data;
  const written = text.split('\n');
  const mistakes = error.issues.flatMap(closestIssues).map((issue) => {
    const key = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [];
    const line = lineOf(document, [...issue.path, ...key], lines);
    const blank = describeBadWhitespace(written[line - 1]);
    return { line, text: withKeyPath(issue.path, issue.message) + (blank === null ? '' : ` (${blank})`) };
  });
  const inOrder = mistakes.sort((a, b) => a.line - b.line).map(({ line, text }) => `${where}:${line} ${text}`);
  throw new SetupError(inOrder.join('\n'));
}

/** The folders of built-in files that users refer to by bare name. */
const folders = { plan: 'matrix/plans', profile: 'configs/profiles', topology: 'configs/topologies' } as const;
type Kind = keyof typeof folders;

const namesMax = 12;

/**
 * Reads a built-in plan, profile or topology by name, or the user's own file by a path that ends in `.yaml`. For an
 * unknown name, the error lists the available ones, the closest first.
 */
export function readNamedYaml<S extends z.ZodType>(kind: Kind, name: string, schema: S): z.output<S> {
  if (/\.ya?ml$/i.test(name)) return readYaml(resolveUserPath(name), schema, name);
  const where = `${folders[kind]}/${name}.yaml`;
  const file = path.join(projectRoot, where);
  // List complete topologies before partial ones, which are in subfolders.
  const names = builtInFileNames(kind).sort((a, b) => Number(a.includes('/')) - Number(b.includes('/')));
  if (names.includes(name)) return readYaml(file, schema, where);
  const [initial, ...rest] = path.basename(folders[kind]);
  const shown = sortBySimilarity(name, names).slice(0, namesMax).join(', ');
  const more = names.length > namesMax ? `, and more: ${switchlabCommand('list', path.basename(folders[kind]))}` : '.';
  throw new SetupError(
    `There is no ${kind} "${name}".${didYouMean(name, names)} ${initial!.toUpperCase()}${rest.join('')}: ${shown}${more}`,
  );
}

/** Returns the file and line, such as `plan.yaml:7`, of a value in a file that `readNamedYaml` has accepted. */
export function locateInNamedYaml(kind: Kind, name: string, keys: readonly PropertyKey[]): string {
  const isOwn = /\.ya?ml$/i.test(name);
  const where = isOwn ? name : `${folders[kind]}/${name}.yaml`;
  return locateInYaml(textOf(isOwn ? resolveUserPath(name) : path.join(projectRoot, where), where), where, keys);
}

export function locateInYaml(text: string, where: string, keys: readonly PropertyKey[]): string {
  const lines = new LineCounter();
  const parsed = parseYamlWithinLimits(text, lines, { uniqueKeys: true });
  return `${where}:${'why' in parsed ? parsed.line : lineOf(parsed.documents[0]!, keys, lines)}`;
}

export function builtInFileNames(kind: Kind): string[] {
  const files = globSync('**/*.yaml', { cwd: path.join(projectRoot, folders[kind]) });
  return files.map((file) => file.slice(0, -'.yaml'.length).replaceAll(path.sep, '/')).sort();
}

function nameOf(file: string): string {
  const inProject = path.relative(projectRoot, file);
  return path.isAbsolute(file) && !inProject.startsWith('..') ? inProject : file;
}

function textOf(file: string, where: string): string {
  const text = readInputText(file, inputLimits.settingsBytes);
  if (typeof text !== 'string') throw new SetupError(`Cannot read ${where}: ${text.why}.`);
  return text.replaceAll('\r\n', '\n');
}

/**
 * Returns the schema errors to report for `issue`. For a failed union, these are the errors of the alternative that
 * came closest to matching.
 */
function closestIssues(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const isOther = (within: z.core.$ZodIssue) => within.code === 'invalid_type' && within.path.length === 0;
  const [nearest] = issue.errors.filter((issues) => !issues.some(isOther)).sort((a, b) => a.length - b.length);
  return (
    nearest
      ?.flatMap(closestIssues)
      .map((within) => Object.assign(within, { path: [...issue.path, ...within.path] })) ?? [issue]
  );
}

/** Converts the document to a value. This can still fail, for a syntactically valid alias without an anchor. */
function valueOf(document: Document, where: string): unknown {
  try {
    return document.toJS();
  } catch (thrown) {
    throw new SetupError(`${where}: ${errorText(thrown)}.`, { cause: thrown });
  }
}

/**
 * Returns the line of the key or value at the path `where`. If that does not exist, returns the line of the nearest
 * enclosing mapping or list.
 */
function lineOf(document: Document, where: readonly PropertyKey[], lines: LineCounter): number {
  for (let depth = where.length; depth > 0; depth--) {
    const around = document.getIn(where.slice(0, depth - 1), true);
    const key = isMap(around) && around.items.find((item) => String(item.key) === String(where[depth - 1]))?.key;
    const node = isNode(key) ? key : document.getIn(where.slice(0, depth), true);
    if (isNode(node) && node.range) return lines.linePos(node.range[0]).line;
  }
  return 1;
}

/** Prefixes a message with the path of its key, such as `brokers[0].replicas: must be …`. */
function withKeyPath(where: readonly PropertyKey[], message: string): string {
  const parts = where.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`));
  const subject = parts.join('').replace(/^\./, '');
  return subject === '' ? message : `${subject}: ${message}`;
}
