// Turns the words of a parsed script into their text, with the variables that are known.
import type { Assignment, Word, WordPart } from 'unbash';
import type { ShellPiece } from './shell-piece.ts';
import type { ShellVariables } from './shell-variables.ts';

const literal = (text: string): ShellPiece => ({ text, isUnresolved: false });

export function expandWord({ value, parts }: Word, variables: ShellVariables): ShellPiece {
  const pieces = parts?.map((part) => expandPart(part, variables)) ?? [literal(value)];
  return {
    text: pieces.map(({ text }) => text).join(''),
    isUnresolved: pieces.some(({ isUnresolved }) => isUnresolved),
  };
}

/** A command that was copied from a web page can have no-break spaces between its words. */
export function expandArgument(word: Word, variables: ShellVariables): ShellPiece[] {
  const isPlain = word.parts === undefined && word.text === word.value;
  return isPlain ? (word.text.match(/\S+/g) ?? []).map(literal) : [expandWord(word, variables)];
}

/**
 * Returns an assignment as the word `NAME=value`, and that of an array as `NAME[0]=a NAME[1]=b`. If the indexes are
 * uncertain, NAME is unresolved.
 */
export function expandAssignment({ name, index, append, value }: Assignment, variables: ShellVariables): ShellPiece[] {
  const target = `${name}${index === undefined ? '' : `[${index.text}]`}${append ? '+' : ''}=`;
  if (value.type === 'Word') {
    const { text, isUnresolved } = expandWord(value, variables);
    return [{ text: target + text, isUnresolved }];
  }
  const items = value.elements.map((element) => expandWord(element, variables));
  const maySplit = ({ text }: ShellPiece, i: number) =>
    !/["'\\]/.test(value.elements[i]!.text) && /^$|[\s[{*?]/.test(text);
  if (append || items.some(({ isUnresolved }) => isUnresolved) || items.some(maySplit))
    return [{ text: `${name}=`, isUnresolved: true }];
  return items.map(({ text }, i) => literal(`${name}[${i}]=${text}`));
}

function expandPart(part: WordPart, variables: ShellVariables): ShellPiece {
  if (part.type === 'Literal' || part.type === 'SingleQuoted' || part.type === 'AnsiCQuoted')
    return literal(part.value);
  if (part.type === 'ProcessSubstitution') return { text: part.text, isUnresolved: true };
  const isQuoted = part.type === 'DoubleQuoted' || part.type === 'LocaleString';
  return isQuoted ? variables.expandQuoted(part.text.replace(/^\$?"|"$/g, '')) : variables.expandLine(part.text);
}
