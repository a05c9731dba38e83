import { existsSync } from 'node:fs';
import path from 'node:path';

/**
 * Removes from the named options the words that exist as paths or look like paths, and returns those words. This is
 * needed because a variadic option consumes all following words, including trailing file arguments.
 */
export function extractPathsFromOptions<Name extends string>(
  options: Readonly<Partial<Record<Name, string[]>>>,
  names: readonly Name[],
  base: string,
): string[] {
  return names.flatMap((name) => {
    const words = options[name] ?? [];
    const paths = words.filter((word) => isPath(word, base));
    words.splice(0, words.length, ...words.filter((word) => !paths.includes(word)));
    return paths;
  });
}

function isPath(word: string, base: string): boolean {
  if (word.includes('=') || /^\d+(\.\d+)*$/.test(word)) return false;
  return /[/\\]/.test(word) || existsSync(path.resolve(base, word));
}
