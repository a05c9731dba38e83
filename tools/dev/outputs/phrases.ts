// Detects that a command's wording has changed, without running the command. Each recording lists the string literals
// from the source code that appear in its output.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The minimum length of a phrase. A shorter phrase could appear in an output by chance. */
const lengthMin = 12;
const notProduct = /^tools\/dev\/|\/(?:testing|fixture)\/|\.(?:test|fixture)\.ts$/;

export function phrasesOfProductSource(): Set<string> {
  const files = globSync('tools/**/*.ts', { cwd: projectRoot }).filter((file) => !notProduct.test(file));
  return new Set(files.flatMap((file) => phrasesOfSource(readFileSync(path.join(projectRoot, file), 'utf8'))));
}

/**
 * Returns the pieces of text between the quotes and placeholders of a source file. The result includes pieces of code
 * too, but those never appear in an output.
 */
export function phrasesOfSource(source: string): string[] {
  return source
    .replaceAll(/^ *(?:\/\/|\/?\*).*/gm, '')
    .split(/['"`}\n]|\$\{|\\n/)
    .map((piece) => piece.trim())
    .filter((piece) => piece.length >= lengthMin && piece.includes(' '));
}

/**
 * Returns the phrases that appear in an output, ignoring line wrapping. A phrase that is part of a longer match is
 * omitted.
 */
export function phrasesFoundInOutput(output: string, phrases: Iterable<string>): string[] {
  const text = output.replaceAll(/\s+/g, ' ');
  const found = [...phrases].filter((phrase) => text.includes(phrase));
  return found.filter((phrase) => !found.some((other) => other !== phrase && other.includes(phrase))).sort();
}
