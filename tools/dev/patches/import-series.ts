// The inverse of `patch.sh --series`: turns each commit of a checkout into a patch and its JUnit classes.
import { globSync, mkdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { SetupError } from '../../base/errors.ts';
import { type Commit, commitsAfter, readFileAtCommit } from './checkout.ts';
import { deriveEdits } from './derive-edits.ts';
import {
  applyEdits,
  directivesByFile,
  type FileEdits,
  formatEdits,
  parseEdits,
  undeletedLines,
  splitLines,
} from './edits.ts';

/** Contents by path, relative to `matrix/fixes`. */
type Files = ReadonlyMap<string, string>;

interface Source {
  readonly release: readonly string[];
  /** The edits of the commits that are imported so far. */
  readonly series: FileEdits[];
}

const mainSource = /^(\w+)\/src\/main\/java\/org\/apache\/rocketmq\/(?<name>\1\/.+\.java)$/;
const testSource = /^\w+\/src\/test\/java\/.+Test(Base)?\.java$/;
const licenseHeader = /^\/\*[^]*?\*\/\n/;
/**
 * The minimum length at which an added line counts as a copy of Apache's code. Shorter lines, such as braces and
 * `return false;`, occur in anyone's code.
 */
const shortestQuotation = 20;

/**
 * Replaces the series in `folder`, and returns the paths that changed. Throws `SetupError` before it writes anything.
 * @param base the commit of the unchanged release
 */
export function importPatchSeries(
  checkout: string,
  base: string,
  folder: string,
): Record<'written' | 'removed', string[]> {
  const names = globSync(['series/*.edit', 'tests/**/*.java'], { cwd: folder }).sort();
  const present = new Map(names.map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]));
  const imported = readSeries(checkout, base, present);
  const written = [...imported.keys()].filter((name) => imported.get(name) !== present.get(name)).sort();
  const removed = names.filter((name) => !imported.has(name));
  for (const name of written) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), imported.get(name)!);
  }
  for (const name of removed) unlinkSync(path.join(folder, name));
  return { written, removed };
}

function readSeries(checkout: string, base: string, present: Files): Files {
  const imported = new Map<string, string>();
  const sources = new Map<string, Source>();
  let previous = '';
  for (const commit of commitsAfter(checkout, base)) {
    const patch = patchOf(commit, present);
    if (patch <= previous) throw refusal(commit, `follows ${previous}. Keep the order of the series.`);
    previous = patch;
    const former = directivesByFile(present.get(patch)!);
    // Keep the files in their previous order within the patch, because the digest of the series depends on it.
    const sections = new Map(Array.from(former.keys(), (name) => [name, '']));
    for (const { status, file } of commit.changes) {
      const name = mainSource.exec(file)?.groups?.name;
      if (name !== undefined && status === 'M') {
        const source = sources.get(file) ?? { release: splitLines(readFileAtCommit(checkout, base, file)), series: [] };
        sources.set(file, source);
        const wanted = splitLines(readFileAtCommit(checkout, commit.id, file));
        const directives = directivesFor(source, wanted, former.get(name) ?? '', (why) =>
          refusal(commit, `${why} (${file})`),
        );
        source.series.push(parseEdits(directives));
        sections.set(name, `@file ${name}\n${directives}`);
      } else if (testSource.test(file) && status === (imported.has(`tests/${file}`) ? 'M' : 'A'))
        imported.set(`tests/${file}`, readFileAtCommit(checkout, commit.id, file).replace(licenseHeader, ''));
      else throw refusal(commit, `changes ${file}. A patch can only edit existing classes, and add tests of its own.`);
    }
    const code = [...sections.values()].join('');
    if (code === '') throw refusal(commit, 'changes no class. Drop it if the release has the fix.');
    if (!/^Fixes: /m.test(commit.message)) throw refusal(commit, 'needs a line "Fixes: <issue>" in its message.');
    imported.set(patch, `${commit.message}\n\n${code}`);
  }
  return imported;
}

/**
 * Returns the name of the patch that a commit corresponds to. They are matched by the JUnit class that the commit adds,
 * so a patch keeps its number when it is reworded or other patches are dropped.
 */
function patchOf(commit: Commit, present: Files): string {
  const added = commit.changes.filter(({ status }) => status === 'A');
  const classes = new Set(added.map(({ file }) => path.basename(file, 'Test.java').toLowerCase()));
  const patch = [...present.keys()].find((name) => classes.has(name.replaceAll(/^series\/\d+|-|\.edit$/g, '')));
  if (patch === undefined)
    throw refusal(commit, 'adds the JUnit class of no patch. Squash it into the patch that it corrects.');
  return patch;
}

/**
 * Returns the directives that turn a source file into `wanted`. The former directives are kept if they still produce
 * that text, so that the digest does not change.
 */
function directivesFor(
  { release, series }: Source,
  wanted: readonly string[],
  former: string,
  refuse: (why: string) => Error,
): string {
  if (isDeepStrictEqual(undeletedLines(applyEdits(release, [...series, parseEdits(former)])), wanted)) return former;
  const edits = deriveEdits(applyEdits(release, series), wanted, parseEdits(former));
  if (edits === undefined) throw refuse('edits the lines of an earlier patch. Make that change in the earlier commit.');
  const added = new Set([...edits.inserted.values()].flat().map((line) => line.trim()));
  for (const number of edits.deleted) {
    const line = release[number - 1]!.trim();
    if (line.length >= shortestQuotation && added.has(line) && !former.includes(line))
      throw refuse(
        `moves or indents line ${number} of the release, which would copy Apache's code. Leave it in place.`,
      );
  }
  return formatEdits(edits);
}

const refusal = ({ id, message }: Commit, why: string) =>
  new SetupError(`Commit ${id.slice(0, 8)} ("${splitLines(message)[0]}") ${why}`);
