// Turns queries into one shell command that prints PASS or FAIL. `mqadmin` exits with 0 after an error, so a test
// passes only if it finds the expected output. The command needs a POSIX shell and awk, but not Switchlab.
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { type CommandPart, command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { commandLine } from '../instruction-text.ts';

export interface OutputTest {
  /** The commands whose output is read, in order. */
  readonly sources: readonly CommandPart[];
  /**
   * The awk rules that are applied to each line of the output. If there are none, it is enough that the commands
   * succeed.
   */
  readonly rules?: string;
  /** The awk statements that run after the last line, in the END block. */
  readonly atEnd?: string;
  /** The awk expression that is true if the test passes. */
  readonly passes?: string;
  /** An awk variable that is printed with the result. */
  readonly shows?: string;
  readonly readsErrors?: boolean;
  /**
   * If true, the test fails unless its commands exit successfully. This is needed where empty output is the passing
   * result.
   */
  readonly needsSuccess?: boolean;
}

export const awkString = (text: string): string =>
  `"${text.replaceAll(/["\\]/g, String.raw`\$&`).replaceAll('\n', String.raw`\n`)}"`;

export const sleepCommand = (seconds: number): CommandPart =>
  command(null, ['sleep', String(seconds)], { readOnly: true });

/** Returns the shell command line that runs a test. The command exits with 1 after printing FAIL. */
export function testCommandLine(name: string, test: OutputTest): string {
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
