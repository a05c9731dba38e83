import { type CommandArgument, type HereDoc, parse, type Redirection, type SyntaxNode } from 'unbash';
import type { ShellLine } from './shell-piece.ts';
import { ShellVariables } from './shell-variables.ts';
import { expandArgument, expandAssignment, expandWord } from './shell-words.ts';

export interface ShellCommand {
  readonly line: number;
  readonly words: readonly ShellLine[];
  /** The targets of `>` and `>>`. */
  readonly outputs: readonly { readonly path: string; readonly appends: boolean }[];
  /** The source of `<`. */
  readonly inputFile?: string;
  readonly input: readonly ShellLine[] | null;
  readonly isPiped: boolean;
  /** True if the command is inside a loop, and so runs an unknown number of times. */
  readonly isInLoop?: boolean;
}

/** A command as the parser gives it. That of a loop's head has its variable, and that of a block only redirections. */
interface WrittenCommand extends Pick<ShellCommand, 'isPiped' | 'isInLoop'> {
  readonly pos: number;
  readonly keyword?: 'for';
  readonly words: readonly CommandArgument[];
  readonly redirects: readonly Redirection[];
}

type LineOf = (pos: number) => number;

/** Returns all commands of a shell script in order, including those in conditions, loops and functions. */
export function readShell(script: string, firstLine = 1): ShellCommand[] {
  const text = script.replaceAll(/\r\n?/g, '\n');
  const parts = [...parsedParts(text)];
  const lineOf = lineFinder(text, firstLine);
  const expandedWith = (variables: ShellVariables) =>
    parts.flatMap(({ offset, written }) =>
      written.map((command) => expand(command, variables, (pos) => lineOf(offset + pos))),
    );
  let commands = expandedWith(new ShellVariables());
  // Variables can refer to other variables. Each round resolves one more level.
  for (let round = 0; round < 3; round++) {
    const variables = new ShellVariables(commands.map(({ words }) => words));
    if (!variables.hasAny) break;
    commands = expandedWith(variables);
  }
  return commands;
}

/** The parser stops at a stray token, as a template can have. What follows it is parsed as another part. */
function* parsedParts(text: string): Generator<{ readonly offset: number; readonly written: WrittenCommand[] }> {
  for (let offset = 0; offset < text.length;) {
    const script = parse(text.slice(offset));
    yield { offset, written: commandsIn(script, { isPiped: false }) };
    const stop = script.errors?.at(-1)?.pos;
    if (stop === undefined || stop < (script.commands.at(-1)?.end ?? 0)) return;
    offset += stop + /^\w+|.?/s.exec(text.slice(offset + stop))![0].length;
  }
}

function commandsIn(node: SyntaxNode | undefined, place: Pick<ShellCommand, 'isPiped' | 'isInLoop'>): WrittenCommand[] {
  const within = (children: readonly (SyntaxNode | undefined)[], isInLoop = place.isInLoop) =>
    children.flatMap((child, i) => commandsIn(child, { isPiped: place.isPiped && i === 0, isInLoop }));
  switch (node?.type) {
    case 'Command': {
      const assigned = node.prefix.filter((item) => item.type === 'Assignment');
      const words = [...assigned, ...(node.name ? [node.name] : []), ...node.args];
      return [{ ...place, pos: node.pos, words, redirects: node.redirects }];
    }
    case 'Pipeline':
      return node.commands.flatMap((command, i) => commandsIn(command, { ...place, isPiped: place.isPiped || i > 0 }));
    case 'Redirected':
      return [
        ...within([node.command]),
        { ...place, isPiped: false, pos: node.end, words: [], redirects: node.redirects },
      ];
    case 'For':
    case 'Select': {
      const words = [node.name, ...(node.wordlist ?? [])];
      return [{ ...place, pos: node.pos, keyword: 'for', words, redirects: [] }, ...within([node.body], true)];
    }
    case 'ArithmeticFor':
      return within([node.body], true);
    case 'While':
      return within([node.clause, node.body], true);
    case 'If':
      return within([node.clause, node.then, ...node.elif, node.else]);
    case 'Elif':
      return within([node.clause, node.then]);
    case 'Case':
      return within(node.items.map(({ body }) => body));
    case 'Script':
    case 'CompoundList':
    case 'AndOr':
      return within(node.commands);
    case 'Statement':
      return within([node.command]);
    case 'Function':
    case 'Subshell':
    case 'BraceGroup':
    case 'Coproc':
      return within([node.body]);
    default:
      return [];
  }
}

function expand(command: WrittenCommand, variables: ShellVariables, lineOf: LineOf): ShellCommand {
  const { pos, keyword, isPiped, isInLoop } = command;
  const line = lineOf(pos);
  const words = command.words.flatMap((word) => {
    const pieces = word.type === 'Word' ? expandArgument(word, variables) : expandAssignment(word, variables);
    return pieces.map((piece) => Object.assign({ line: lineOf(word.pos) }, piece));
  });
  // Standard error never produces a configuration.
  const redirects = command.redirects.filter(
    ({ descriptor }) => descriptor?.type !== 'FileDescriptor' || descriptor.value !== 2,
  );
  const targets = redirects.flatMap((redirect) =>
    redirect.type === 'HereDoc' || redirect.target === undefined
      ? []
      : { operator: redirect.operator, ...expandWord(redirect.target, variables) },
  );
  const outputs = targets.filter(({ operator }) => /^&?>[>|]?$/.test(operator));
  const document = redirects.findLast((redirect) => redirect.type === 'HereDoc');
  const string = targets.find(({ operator }) => operator === '<<<');
  const stringLines = string === undefined ? null : [{ text: string.text, isUnresolved: string.isUnresolved, line }];
  return {
    line,
    words: keyword === undefined ? words : [{ text: keyword, isUnresolved: false, line }, ...words],
    outputs: outputs.map(({ operator, text }) => ({ path: text, appends: operator.endsWith('>>') })),
    inputFile: targets.find(({ operator }) => operator === '<')?.text,
    input: document === undefined ? stringLines : linesOf(document, variables, lineOf),
    isPiped,
    isInLoop,
  };
}

function linesOf({ operator, delimiter, body }: HereDoc, variables: ShellVariables, lineOf: LineOf): ShellLine[] {
  const lines = body.text === '' ? [] : body.text.replace(/\n$/, '').split('\n');
  const firstLine = lineOf(body.pos);
  return lines.map((raw, i) => {
    const text = operator === '<<-' ? raw.replace(/^\t+/, '') : raw;
    const piece = delimiter?.quoted ? { text, isUnresolved: false } : variables.expandLine(text);
    return Object.assign({ line: firstLine + i }, piece);
  });
}

function lineFinder(text: string, firstLine: number): LineOf {
  const lines = new Uint32Array(text.length + 1);
  for (let at = 1; at <= text.length; at++) lines[at] = lines[at - 1]! + Number(text[at - 1] === '\n');
  return (pos) => firstLine + lines[pos]!;
}
