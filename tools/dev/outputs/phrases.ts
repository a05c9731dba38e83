// Notices a change of wording without running a command: a recording lists the string literals of the sources that its
// output has.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** A shorter phrase could be in an output by chance. */
const lengthMin = 12;
const notProduct = /^tools\/dev\/|\/(?:testing|fixture)\/|\.(?:test|fixture)\.ts$/;

export function productPhrases(): Set<string> {
  const files = globSync('tools/**/*.ts', { cwd: projectRoot }).filter((file) => !notProduct.test(file));
  return new Set(files.flatMap((file) => phrasesOfSource(readFileSync(path.join(projectRoot, file), 'utf8'))));
}

/** The text between quotes and placeholders. That includes pieces of code, which no output has. */
export function phrasesOfSource(source: string): string[] {
  return source
    .replaceAll(/^ *(?:\/\/|\/?\*).*/gm, '')
    .split(/['"`}\n]|\$\{|\\n/)
    .map((piece) => piece.trim())
    .filter((piece) => piece.length >= lengthMin && piece.includes(' '));
}

/** The phrases that an output has, however it is wrapped, except those that are part of a longer one. */
export function phrasesIn(output: string, phrases: Iterable<string>): string[] {
  const text = output.replaceAll(/\s+/g, ' ');
  const found = [...phrases].filter((phrase) => text.includes(phrase));
  return found.filter((phrase) => !found.some((other) => other !== phrase && other.includes(phrase))).sort();
}
