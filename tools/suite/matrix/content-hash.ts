import { createHash } from 'node:crypto';
import { type Dirent, globSync, lstatSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execaSync } from 'execa';
import { parse } from 'yaml';
import { isPackage, moduleExtension, projectRoot } from '../../base/paths/project-root.ts';

const table = 'features/compatibility/table.feature';
/**
 * Everything beside targets and features that decides what a cell of the table comes to, clients of the lab among it, stock clients not.
 * Toxiproxy or the built-in link server makes no difference: the same tests hold for both, and a cell whose fault had no effect
 * is not kept.
 */
const suiteFiles = [
  isPackage ? 'package.json' : 'package-lock.json',
  'configs/{topologies,profiles}/**',
  'matrix/known-issues/**',
  'matrix/{releases,since}.yaml',
  'steps/**',
  'tools/base/**',
  'tools/lab/!(stock-clients)/**',
  'tools/model/cluster/**',
  'tools/model/known-issues/**',
  `tools/suite/report/{evidence,failure-details,known-issues,messages,types}${moduleExtension}`,
  `tools/cli/conformance${moduleExtension}`,
  'tools/suite/conformance/**',
  'reference-impl/{base,config,remoting,message,client,admin}/**',
];

/** Of its sources, which are read once: they are those that this process runs on. */
let reference: string | null = null;
let java: string | null = null;

/** Of the feature, steps, lab and configuration that run the table, and the Node they run on. */
export function hashOfSuite(): string {
  return hashOf([process.version, ...contents([table, ...suiteFiles])]);
}

/**
 * The same for any feature, which may use stock clients and plans of upgrades too.
 * @param feature its file, seen from the root of the project
 */
export function hashOfFeature(feature: string): string {
  const text = readFileSync(path.resolve(projectRoot, feature), 'utf8');
  return hashOf([
    process.version,
    feature,
    text,
    ...contents([...suiteFiles, 'matrix/plans/**', 'tools/lab/stock-clients/**']),
  ]);
}

/** Of everything of this project that runs, recomputed at each call: line-ups that start later run later sources. */
export function hashOfSources(): string {
  return hashOf(contents([table, ...suiteFiles, 'reference-impl/**', 'tools/lab/stock-clients/**']));
}

/**
 * Of what a target is made of: the sources of the reference, the version of a release, names and sizes of the files of a
 * distribution, and for these two the Java that runs them; place and text of a target file, and the text of its templates.
 * What a target file starts is not looked at.
 * @param text one target as a user writes it
 */
export function hashOfTarget(text: string): string {
  if (text.startsWith('reference:')) return hashOf([text, (reference ??= hashOf(contents(['reference-impl/**'])))]);
  if (text.startsWith('apache:')) return hashOf([text, javaHere()]);
  if (text.startsWith('dist:')) return hashOf([text, javaHere(), ...sizes(text.slice('dist:'.length))]);
  return hashOf([text, readFileSync(text, 'utf8'), ...templatesOf(text).map((file) => readFileSync(file, 'utf8'))]);
}

/** What a Java process runs on, as far as it is seen from outside. */
function javaHere(): string {
  java ??= execaSync('java', ['-version'], { reject: false, all: true }).all ?? '';
  return [java, process.env.JAVA_HOME, process.env.JAVA_OPT_EXT].join('\n');
}

/** Files that a target file names as templates of configurations. */
function templatesOf(file: string): string[] {
  const yaml = parse(readFileSync(file, 'utf8')) as { config?: { templates?: Record<string, string> } } | null;
  return Object.values(yaml?.config?.templates ?? {}).map((name) => path.resolve(path.dirname(file), name));
}

/** Of a stock client: its name, which has its version or stands for that of `go.mod`, the programs that use it, and Java. */
export function hashOfStockClient(name: string): string {
  return hashOf([name, name.startsWith('java:') ? javaHere() : '', ...contents(['tools/lab/stock-clients/**'])]);
}

/** The parts are told apart: two lists that read the same when joined have different hashes. */
export function hashOf(parts: readonly string[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:`).update(part);
  return hash.digest('hex').slice(0, 32);
}

/** Name and text of each file, without tests. Throws when nothing is where a pattern looks: old cells would pass for new ones. */
export function contents(patterns: readonly string[]): string[] {
  return [...new Set(patterns.flatMap(filesOf))]
    .sort()
    .flatMap((file) => [path.relative(projectRoot, file), readFileSync(file, 'latin1')]);
}

function filesOf(pattern: string): string[] {
  const exclude = ({ name }: Dirent) => name.endsWith('.test.ts');
  const entries = globSync(pattern, { cwd: projectRoot, withFileTypes: true, exclude });
  const files = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => path.join(parentPath, name));
  if (files.length === 0) throw new Error(`${pattern} matches no file in the project.`);
  return files;
}

function sizes(folder: string): string[] {
  return globSync('**', { cwd: folder })
    .sort()
    .map((file) => `${file} ${lstatSync(path.join(folder, file)).size}`);
}
