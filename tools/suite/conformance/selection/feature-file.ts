// Refuses the feature files that Cucumber would skip, garble, or reject with a message about another line.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { readInputFile, textOfInput } from '../../../base/input/input-file.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

/** Characters that look like Gherkin's own. Input methods type them, and web pages have them. */
const lookAlikes: readonly (readonly [line: RegExp, advice: string])[] = [
  [
    /^\s*(Feature|Rule|Background|Scenario|Scenario Outline|Examples?|功能|规则|背景|场景|场景大纲|例子)：/,
    'the keyword ends in a full-width colon. Type ":" instead.',
  ],
  [
    /^\s*(Given|When|Then|And|But)(?=\s)[^"]*[\u00a0\u3000]\S/,
    'the step has a no-break or full-width space. Type an ordinary space instead.',
  ],
];

/** Throws a `SetupError` that names the cause if the file is not readable as Gherkin. */
export function assertFeatureFile(file: string): void {
  if (!/\.(feature|md)$/.test(file)) throw new SetupError(`${file}: rename the file so that it ends in .feature.`);
  const content = readInputFile(path.resolve(projectRoot, file), inputLimits.settingsBytes);
  const text = textOfInput(content);
  if (typeof text !== 'string') throw new SetupError(`Cannot read ${file}: ${text.why}.`);
  // Cucumber reads the file again, and ends lines only at LF.
  if (Buffer.isBuffer(content) && /\r(?!\n|$)/.test(content.toString()))
    throw new SetupError(`${file} has CR line ends: save it with LF or CRLF.`);
  for (const [index, line] of text.split('\n').entries()) {
    const advice = lookAlikes.find(([pattern]) => pattern.test(line))?.[1];
    if (advice !== undefined) throw new SetupError(`${file}:${index + 1}: ${advice}`);
  }
}
