// Lays out instructions. Commands share a block unless the operator has to read something between them, and hosts share
// a task if their commands are identical.

import { t } from '../../../../base/text/language.ts';
import {
  type Instruction,
  type InstructionPart,
  isFileChange,
} from '../../../../lab/upgrade/instructions/instruction.ts';
import { list, paragraph, type RunbookBlock } from './blocks.ts';
import { displayText } from './display-text.ts';
import { fileCommands } from '../file-commands.ts';
import {
  commandLine,
  diffLines,
  editCaption,
  fileCommandCaption,
  folderHint,
  isNewFile,
  mqadminPrefixLength,
  outputHints,
} from '../instruction-text.ts';
import { groupConsecutive } from '../../../../base/runs.ts';

interface Sentence {
  readonly text: string;
  readonly isManual?: boolean;
}

/** Prose, and the block of code that it introduces. */
interface Passage {
  readonly prose: Sentence[];
  readonly language: 'sh' | 'diff' | 'text';
  readonly code: { readonly line: string; readonly prefixLength: number }[];
}

type Runnable = Exclude<InstructionPart, { kind: 'text' | 'manual' }>;

export function taskBlocks(id: string, hand: readonly Instruction[]): RunbookBlock[] {
  const tasks = hand.map(({ host, parts }, i) => ({ id: `${id}-${i + 1}`, host, passages: passagesOf(parts) }));
  type Task = (typeof tasks)[number];
  const codeOf = ({ passages }: Task) => JSON.stringify(passages.map(({ code, prose }) => [code, prose.length]));
  const isAlike = (run: readonly Task[], task: Task) =>
    task.host !== null &&
    codeOf(task) === codeOf(run[0]!) &&
    run.every(({ host }) => host !== null && host !== task.host);
  return groupConsecutive(tasks, isAlike).map((same) => ({
    kind: 'task',
    boxes: same.map((task) => ({
      id: task.id,
      label: task.host === null ? t`On your admin host` : t`On ${displayText(task.host)}`,
    })),
    blocks: same[0]!.passages.flatMap((passage, i) => {
      const isCommon = (_: Sentence, n: number) =>
        same.every(({ passages }) => passages[i]!.prose[n]!.text === passage.prose[n]!.text);
      const ofHosts = same.flatMap(({ host, passages }) => {
        const rest = passages[i]!.prose.filter((sentence, n) => !isCommon(sentence, n));
        return rest.length === 0
          ? []
          : `${host}: ${rest.some(({ isManual }) => isManual) ? t`By hand: ` : ''}${joined(rest)}`;
      });
      const prose = [proseBlocks(passage.prose.filter(isCommon)), list(ofHosts)];
      const beginsCommon = passage.prose.slice(0, 1).every(isCommon);
      return (beginsCommon ? prose : prose.toReversed()).flat().concat(codeBlocks(passage));
    }),
  }));
}

export function partBlocks(parts: readonly InstructionPart[]): RunbookBlock[] {
  return passagesOf(parts).flatMap((passage) => proseBlocks(passage.prose).concat(codeBlocks(passage)));
}

function passagesOf(parts: readonly InstructionPart[]): Passage[] {
  const passages: Passage[] = [];
  const pending: Sentence[] = [];
  let previous: Runnable | null = null;
  for (const part of parts) {
    if (part.kind === 'text' || part.kind === 'manual') {
      pending.push({ text: part.text, isManual: part.kind === 'manual' });
      continue;
    }
    const isCommand = part.kind === 'command' || part.kind === 'shell';
    const lines = isCommand ? [commandLine(part)] : fileCommands(part);
    if (isFileChange(part) && lines.length === 0) {
      const language = part.kind === 'edit' && isNewFile(part) ? 'text' : 'diff';
      const code = diffLines(part).map((line) => ({ line, prefixLength: 0 }));
      passages.push({ prose: [...pending.splice(0), { text: editCaption(part) }], language, code });
      previous = null;
      continue;
    }
    const isNew = previous === null || !sharesBlock(previous, pending, part);
    if (isNew) passages.push({ prose: [], language: 'sh', code: [] });
    const captions = [isCommand ? null : fileCommandCaption(part), isNew ? folderHint(part) : null];
    passages.at(-1)!.prose.push(...pending.splice(0), ...captions.flatMap((text) => (text === null ? [] : { text })));
    passages
      .at(-1)!
      .code.push(...lines.map((line) => ({ line, prefixLength: isCommand ? mqadminPrefixLength(part) : 0 })));
    pending.push(...outputHints(part).map((text) => ({ text })));
    previous = pending.length === 0 ? part : null;
  }
  return pending.length === 0 ? passages : [...passages, { prose: pending, language: 'text', code: [] }];
}

function sharesBlock(first: Runnable, between: readonly Sentence[], second: Runnable): boolean {
  if (!isChainable(first) || !isChainable(second) || folderHint(first) !== folderHint(second)) return false;
  // Do not chain a change after a query, because the operator must read the query's output to decide whether the change
  // may be made.
  if ((isQuery(first) && !isQuery(second)) || between.some(({ isManual }) => isManual)) return false;
  if (between.length === 0 || (first.kind === 'command' && first.goesWith === 'next')) return true;
  return second.kind === 'command'
    ? second.goesWith === 'previous'
    : isFileChange(second) && second.prepared !== undefined;
}

const isQuery = (part: Runnable) => part.kind === 'command' && part.readOnly === true;

/**
 * Whether a part can be joined to others with `&&`. A list of several commands cannot, because `&&` would change its
 * meaning; nor can a command that changes the folder, because that would affect the commands after it.
 */
const isChainable = (part: Runnable) =>
  isFileChange(part) || (part.kind === 'command' && part.followedBy === undefined && part.folder === undefined);

function proseBlocks(prose: readonly Sentence[]): RunbookBlock[] {
  return groupConsecutive(prose, (_, { isManual }) => !isManual).map((run) =>
    paragraph(joined(run), run[0]!.isManual ? { label: t`By hand` } : {}),
  );
}

/** Joins sentences into a paragraph. Only the last sentence keeps the colon that introduces a command. */
function joined(sentences: readonly Sentence[]): string {
  return sentences
    .map(({ text }, i) => (i === sentences.length - 1 ? text : text.replace(/:$/, '.').replace(/：$/, '。')))
    .join(' ');
}

/**
 * Returns the code block of a passage. Shell commands are joined with `&&`, so that the block stops at the first
 * command that fails.
 */
function codeBlocks({ language, code }: Passage): RunbookBlock[] {
  const lines = code.map(({ line }, i) => (language === 'sh' && i < code.length - 1 ? `${line} &&` : line));
  return code.length === 0
    ? []
    : [{ kind: 'code', language, lines, prefixLengths: code.map(({ prefixLength }) => prefixLength) }];
}
