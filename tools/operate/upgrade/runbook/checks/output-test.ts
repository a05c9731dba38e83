// Turns queries into one command that prints PASS or FAIL. `mqadmin` exits with 0 after an error, so a test passes only
// on output that it has seen. It needs a POSIX shell and awk, and no Switchlab.
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { type CommandPart, command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { commandLine } from '../instruction-text.ts';

export interface OutputTest {
  /** The commands whose output is read, in order. */
  readonly sources: readonly CommandPart[];
  /** The awk rules for each line of it. Without any, it is enough that the commands succeed. */
  readonly rules?: string;
  /** Awk statements for after the last line. */
  readonly atEnd?: string;
  /** The awk expression that decides. */
  readonly passes?: string;
  /** An awk variable that is printed with the result. */
  readonly shows?: string;
  readonly readsErrors?: boolean;
  /** For commands whose good result is no output: the test fails unless they succeed. */
  readonly needsSuccess?: boolean;
}

export const awkString = (text: string): string =>
  `"${text.replaceAll(/["\\]/g, String.raw`\$&`).replaceAll('\n', String.raw`\n`)}"`;

export const sleep = (seconds: number): CommandPart => command(null, ['sleep', String(seconds)], { readOnly: true });

/** The command line. It exits with 1 after FAIL. */
export function testLine(name: string, test: OutputTest): string {
  const { sources, atEnd, shows, readsErrors } = test;
  const { rules, passes } = test.needsSuccess ? failingOnError(test) : test;
  const lines = sources.map(commandLine);
  if (passes === undefined) return [...lines, `echo ${shellQuoted(`PASS: ${name}`)}`].join(' && ');
  const isList = ({ folder, lookups }: CommandPart) => folder !== undefined || lookups !== undefined;
  const isSimple = sources.length === 1 && !isList(sources[0]!) && !test.needsSuccess;
  const list = test.needsSuccess ? `${lines.join(' && ')} || echo ERROR` : lines.join('; ');
  const input = (isSimple ? lines[0] : `{ ${list}; }`) + (readsErrors ? ' 2>&1' : '');
  const printed = ['ok ? "PASS" : "FAIL"', awkString(name), shows ?? []].flat();
  const print = `printf "%s: %s${shows === undefined ? '' : ' (%s)'}\\n", ${printed.join(', ')}`;
  const end = [atEnd ?? [], `ok = (${passes})`, print, 'exit !ok'].flat();
  return `${input} | awk ${shellQuoted([rules ?? [], `END { ${end.join('; ')} }`].flat().join(' '))}`;
}

function failingOnError({ rules, passes }: OutputTest): Pick<OutputTest, 'rules' | 'passes'> {
  return { rules: `/^ERROR$/ { error++ } ${rules}`, passes: `!error && ${passes}` };
}
