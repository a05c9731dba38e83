// Draws mutants of the reference server. Nobody chooses them, so they do not share the blind spots of the tests.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { isInstalledPackage, projectRoot } from '../../../base/paths/project-root.ts';

/** The code of replication, roles, metadata and the controller. */
const mutatedFolders = [
  'ha',
  'controller',
  'broker/role',
  'broker/slave',
  'broker/tables',
  'broker/topics',
  'broker/groups',
  'broker/offsets',
  'broker/registration',
  'store/changes',
];
/** `defects.ts` runs only with `--lab-defect`. */
const excludedFiles = /\.(test|fixture)\.ts$|metrics|defects\.ts$/;
/** Changed texts mostly reword a log line or a remark. Without its `?.`, a chain cannot be put behind a switch. */
const excludedMutations = ['StringLiteral', 'Regex', 'OptionalChaining'];

export interface Mutant {
  readonly id: number;
  /** Relative to the project's root. */
  readonly file: string;
  readonly line: number;
  /** The range of `original` in the file's text. */
  readonly start: number;
  readonly end: number;
  readonly original: string;
  readonly replacement: string;
  /** True if the mutant empties a block or removes a statement. The others replace an expression. */
  readonly isRemoval: boolean;
}

type Candidate = Omit<Mutant, 'id'>;

/** Returns mutants that do not overlap. With the same seed and source, a larger count only adds mutants. */
export async function drawMutants(seed: number, count: number): Promise<Mutant[]> {
  const rankOf = ({ file, start, end, replacement }: Candidate) =>
    createHash('sha256').update(`${seed} ${file} ${start} ${end} ${replacement}`).digest('hex');
  const ranked = (await allMutants()).map((mutant) => ({ mutant, rank: rankOf(mutant) }));
  const drawn: Mutant[] = [];
  for (const { mutant } of ranked.sort((a, b) => a.rank.localeCompare(b.rank))) {
    if (drawn.length === count) break;
    const overlaps = ({ file, start, end }: Mutant) => file === mutant.file && start < mutant.end && mutant.start < end;
    if (!drawn.some(overlaps)) drawn.push({ id: drawn.length + 1, ...mutant });
  }
  return drawn;
}

async function allMutants(): Promise<Candidate[]> {
  if (isInstalledPackage) throw new SetupError('Mutants need the sources of the server: run this in a checkout.');
  const patterns = mutatedFolders.map((folder) => `reference-impl/${folder}/**/*.ts`);
  const files = globSync(patterns, { cwd: projectRoot })
    .filter((name) => !excludedFiles.test(name))
    .map((name) => ({ name, content: readFileSync(path.join(projectRoot, name), 'utf8'), mutate: true }));
  const { Instrumenter } = await import('@stryker-mutator/instrumenter');
  const silentLogger = new Proxy({}, { get: () => () => false }) as ConstructorParameters<typeof Instrumenter>[0];
  const { mutants } = await new Instrumenter(silentLogger).instrument(files, {
    plugins: null,
    legacyDecorators: false,
    ignorers: [],
    excludedMutations,
  });
  const texts = new Map(files.map(({ name, content }) => [name, content]));
  return mutants
    .filter(({ status, replacement }) => status !== 'Ignored' && !/^(case |default:)/.test(replacement))
    .map(({ fileName: file, location, mutatorName, replacement }) => {
      const text = texts.get(file)!;
      const start = indexIn(text, location.start);
      const end = indexIn(text, location.end);
      const isRemoval = mutatorName === 'BlockStatement' || replacement === ';';
      return {
        file,
        line: location.start.line + 1,
        start,
        end,
        original: text.slice(start, end),
        replacement,
        isRemoval,
      };
    });
}

/** The instrumenter counts lines and columns from 0. */
function indexIn(text: string, { line, column }: { readonly line: number; readonly column: number }): number {
  return text.split('\n', line).reduce((index, { length }) => index + length + 1, column);
}
