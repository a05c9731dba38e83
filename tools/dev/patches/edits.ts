// The edits of one source file, in the format that `matrix/fixes/apply-edits.awk` defines.

/** Line numbers start at 1, and are those of the unchanged release. */
export interface FileEdits {
  readonly deleted: ReadonlySet<number>;
  /** The inserted lines, keyed by the number of the line that they follow. */
  readonly inserted: ReadonlyMap<number, readonly string[]>;
}

/** A line of a patched source file. Lines from the release have a `number`; lines that a patch inserted have none. */
export interface PatchedLine {
  readonly text: string;
  readonly number?: number;
  readonly isDeleted?: boolean;
}

export const splitLines = (text: string): string[] => text.replace(/\n$/, '').split('\n');

/** The directives of a patch for each file, in the patch's order. */
export function directivesByFile(patch: string): Map<string, string> {
  const sections = patch.matchAll(/^@file (.+)\n((?:(?!@file ).*\n)*)/gm);
  return new Map(Array.from(sections, ([, file, directives]) => [file!, directives!]));
}

export function parseEdits(directives: string): FileEdits {
  const deleted = new Set<number>();
  const inserted = new Map<number, string[]>();
  let block: string[] = [];
  for (const line of splitLines(directives)) {
    const [word, first, last] = line.split(' ');
    if (word === '@after') {
      block = inserted.get(Number(first)) ?? [];
      inserted.set(Number(first), block);
    } else if (word === '@delete') for (let n = Number(first); n <= Number(last); n++) deleted.add(n);
    else block.push(line);
  }
  return { deleted, inserted };
}

export function formatEdits({ deleted, inserted }: FileEdits): string {
  const lines: string[] = [];
  for (const number of [...deleted.union(inserted)].sort((a, b) => a - b)) {
    if (deleted.has(number) && !deleted.has(number - 1)) {
      let last = number;
      while (deleted.has(last + 1)) last++;
      lines.push(`@delete ${number} ${last}`);
    }
    if (inserted.has(number)) lines.push(`@after ${number}`, ...inserted.get(number)!);
  }
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * Applies a series of edits to a file of the release. Deleted lines are only marked, because later patches can still
 * insert after them.
 */
export function applyEdits(release: readonly string[], series: readonly FileEdits[]): PatchedLine[] {
  return release.flatMap((text, index) => [
    { text, number: index + 1, isDeleted: series.some(({ deleted }) => deleted.has(index + 1)) },
    ...series.flatMap(({ inserted }) => inserted.get(index + 1) ?? []).map((added) => ({ text: added })),
  ]);
}

export const undeletedLines = (lines: readonly PatchedLine[]): string[] =>
  lines.filter(({ isDeleted }) => !isDeleted).map(({ text }) => text);
