import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { AstBuilder, compile, GherkinClassicTokenMatcher, Parser } from '@cucumber/gherkin';
import { IdGenerator } from '@cucumber/messages';
import { projectRoot } from '../../../base/paths/project-root.ts';

/** The distinct step texts of all built-in features, with outlines expanded. */
export function builtInStepSentences(): string[] {
  const newId = IdGenerator.incrementing();
  const pickles = globSync('features/**/*.feature', { cwd: projectRoot }).flatMap((uri) => {
    const parser = new Parser(new AstBuilder(newId), new GherkinClassicTokenMatcher());
    return compile({ ...parser.parse(readFileSync(path.join(projectRoot, uri), 'utf8')), uri }, uri, newId);
  });
  return [...new Set(pickles.flatMap(({ steps }) => steps.map(({ text }) => text)))].sort();
}
