import { createHash } from 'node:crypto';
import { type Dirent, globSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { execaSync } from 'execa';
import { parse } from 'yaml';
import { isInstalledPackage, projectRoot } from '../../base/paths/project-root.ts';
import { compatibilityFeatureFiles } from '../report/compatibility.ts';
import { walksFeature } from '../../lab/upgrade/rollout/walks.ts';
import { parseUserProgram } from '../../lab/stock-clients/program/user-program.ts';

/**
 * The files that affect a cell's result, apart from targets, features and stock clients. The choice of link server is
 * not hashed, because both link servers pass the same tests, and a cell whose fault had no effect is not cached.
 */
const suiteFiles = [
  'package-lock.json',
  'configs/{topologies,profiles}/**',
  'matrix/known-issues/**',
  'matrix/{releases,since}.yaml',
  'steps/**',
  'tools/base/**',
  'tools/lab/!(stock-clients)/**',
  'tools/model/cluster/**',
  'tools/model/known-issues/**',
  `tools/suite/report/{credit,decide,evidence,failure-details,known-issues,loss,lost-messages,messages,types}.ts`,
  `tools/cli/conformance{,/conformance-options}.ts`,
  'tools/suite/conformance/**',
  'reference-impl/{base,config,remoting,message,client,admin}/**',
];

/** The cached hash of the reference server's sources. They are read once, like the code that this process runs. */
let reference: string | null = null;
let java: string | null = null;

/** The matrix's scenarios, and the plans that its walks follow. */
const matrixFiles = () => [...compatibilityFeatureFiles(), walksFeature, 'matrix/plans/**'];

export function hashOfSuite(): string {
  return hashOf([process.version, ...sourceContents([...matrixFiles(), ...suiteFiles])]);
}

/**
 * Like `hashOfSuite`, but for any feature file. It therefore also covers stock clients and upgrade plans.
 * @param feature the file's path, relative to the project's root
 */
export function hashOfFeature(feature: string): string {
  const text = readFileSync(path.resolve(projectRoot, feature), 'utf8');
  return hashOf([
    process.version,
    feature,
    text,
    ...sourceContents([...suiteFiles, 'matrix/plans/**', 'tools/lab/stock-clients/**']),
  ]);
}

/**
 * Hashes all of the project's sources that take part in a run. It is not cached, so that it detects edits during a run.
 */
export function hashOfSources(): string {
  return hashOf(sourceContents([...matrixFiles(), ...suiteFiles, 'reference-impl/**', 'tools/lab/stock-clients/**']));
}

/**
 * Hashes a target. For the reference server, the hash covers its sources. For a release, it covers the version and
 * the JDK; for a distribution, its programs, settings and libraries, and the JDK. For a target file, it covers the file's path, text
 * and templates, but not the programs that the file starts.
 * @param text one target in command-line syntax
 */
export function hashOfTarget(text: string): string {
  if (text.startsWith('reference:'))
    return hashOf([text, (reference ??= hashOf(sourceContents(['reference-impl/**'])))]);
  if (text.startsWith('apache:')) return hashOf([text, javaHere()]);
  if (text.startsWith('dist:')) return hashOf([text, javaHere(), ...distributionContents(text.slice('dist:'.length))]);
  return hashOf([text, readFileSync(text, 'utf8'), ...templatesOf(text).map((file) => readFileSync(file, 'utf8'))]);
}

function javaHere(): string {
  java ??= execaSync('java', ['-version'], { reject: false, all: true }).all ?? '';
  return [java, process.env.JAVA_HOME, process.env.JAVA_OPT_EXT].join('\n');
}

function templatesOf(file: string): string[] {
  const yaml = parse(readFileSync(file, 'utf8')) as { config?: { templates?: Record<string, string> } } | null;
  return Object.values(yaml?.config?.templates ?? {}).map((name) => path.resolve(path.dirname(file), name));
}

/**
 * Hashes a stock client: its name, the programs that use it, and the JDK. The version is in the name or, for Go, in
 * `go.mod`.
 */
export function hashOfStockClient(name: string): string {
  // The files of a user's program are unknown, so its results are never reused.
  if (parseUserProgram(name) !== null) return hashOf([name, String(performance.timeOrigin)]);
  return hashOf([name, name.startsWith('java:') ? javaHere() : '', ...sourceContents(['tools/lab/stock-clients/**'])]);
}

/**
 * Hashes a list of strings. Each string is prefixed with its length, so that different lists with the same
 * concatenation have different hashes.
 */
export function hashOf(parts: readonly string[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:`).update(part);
  return hash.digest('hex').slice(0, 32);
}

/**
 * The name and text of each matching file, except tests. Throws if a pattern matches nothing, since stale cells would
 * then look current.
 */
export function sourceContents(patterns: readonly string[]): string[] {
  return [...new Set((isInstalledPackage ? ['digest'] : patterns).flatMap(filesOf))]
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

/** Follows symbolic links, because a build's `lib` often consists of them. */
function distributionContents(home: string): string[] {
  return ['bin', 'conf', 'lib']
    .map((name) => path.join(home, name))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name)),
    )
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile())
    .sort()
    .map((file) => `${file} ${createHash('sha256').update(readFileSync(file)).digest('hex')}`);
}
