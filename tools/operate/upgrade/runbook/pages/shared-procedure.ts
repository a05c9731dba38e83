// Servers and groups whose instructions differ only in names, addresses and paths share one procedure, with a table of
// those values. Filling a row into the procedure gives exactly the text that it replaces.

import { t } from '../../../../base/text/language.ts';
import { type RunbookBlock, paragraph } from './blocks.ts';

export interface Repetition {
  /** The row's first cell, such as a range of steps. */
  readonly label: string;
  readonly blocks: readonly RunbookBlock[];
}

/** The user's names for things, each with the word that its placeholder begins with. */
export type ValueKinds = ReadonlyMap<string, 'host' | 'server' | 'group'>;

/** A wider table is harder to follow than the repetitions. */
const columnsMax = 12;
const word = /\w+(?:(?:-|\\?\.)\w+)*/g;

/** Equal for repetitions that can share a procedure. */
export function shapeOf({ blocks }: Repetition, kinds: ValueKinds): string {
  const masked = withValues(blocks, kinds, () => '\0');
  return JSON.stringify(masked, (key, value: unknown) => (key === 'id' || key === 'prefixLengths' ? undefined : value));
}

/**
 * Returns the table and the procedure for repetitions of one shape; null if they are better left apart.
 * @param title the heading above the labels
 */
export function sharedProcedure(same: readonly Repetition[], kinds: ValueKinds, title: string): RunbookBlock[] | null {
  const values = same.map(({ blocks }) => {
    const found: string[] = [];
    withValues(blocks, kinds, (value) => {
      found.push(value);
      return value;
    });
    return found;
  });
  const visited = hostsOf(same[0]!.blocks);
  const kindOf = (value: string) =>
    kinds.get(value) === 'host' && !visited.includes(value) ? 'peer' : (kinds.get(value) ?? 'value');
  const columns = new Map<string, { readonly name: string; readonly cells: readonly string[] }>();
  let next = 0;
  const procedure = withValues(same[0]!.blocks, kinds, (first) => {
    const cells = values.map((own) => own[next]!);
    next++;
    if (cells.every((cell) => cell === first)) return first;
    const [key, kind] = [cells.join(' '), kindOf(first)];
    const count = [...columns.values()].filter(({ name }) => name.startsWith(`{{${kind}`)).length;
    if (!columns.has(key)) columns.set(key, { name: `{{${kind}${count === 0 ? '' : count + 1}}}`, cells });
    return columns.get(key)!.name;
  });
  if (same.length < 2 || columns.size > columnsMax) return null;
  const all = [...columns.values()];
  const rows = [
    [title, ...all.map(({ name }) => name)],
    ...same.map(({ label }, i) => [label, ...all.map(({ cells }) => cells[i]!)]),
  ];
  const isTask = procedure[0]?.kind === 'task';
  return [
    paragraph(
      isTask
        ? t`Do the next task for each row, with its values:`
        : t`Finish this section for one row after the other, with its values:`,
    ),
    { kind: 'table', rows },
    ...procedure,
  ];
}

/** The words of the labels that say where to work. */
function hostsOf(blocks: readonly RunbookBlock[]): string[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'task') return block.boxes.flatMap(({ label }) => label.match(word) ?? []);
    return block.kind === 'step' ? hostsOf(block.blocks) : [];
  });
}

/** Replaces each word that can be a value, in the order of the text. */
function withValues(
  blocks: readonly RunbookBlock[],
  kinds: ValueKinds,
  replace: (value: string) => string,
): RunbookBlock[] {
  const replaceIn = (one: string) => {
    if (kinds.has(one) || /^[\d.]+$/.test(one)) return replace(one);
    // The parts of a file name are values of their own, so that its copies need no further column.
    return /[\d._-]/.test(one) ? one.replaceAll(/[\w-]+/g, replace) : one;
  };
  const text = (own: string) => own.replaceAll(word, replaceIn);
  const changed = (block: RunbookBlock): RunbookBlock => {
    switch (block.kind) {
      case 'heading':
      case 'paragraph':
        return { ...block, text: text(block.text) };
      case 'list':
        return { ...block, items: block.items.map(text) };
      case 'code': {
        const lines = block.lines.map(text);
        const prefixLengths = block.prefixLengths?.map((length, i) =>
          lines[i]!.startsWith(block.lines[i]!.slice(0, length)) ? length : 0,
        );
        return { ...block, lines, prefixLengths };
      }
      case 'step':
        return { ...block, title: text(block.title), blocks: block.blocks.map(changed) };
      case 'task':
        return {
          ...block,
          boxes: block.boxes.map(({ id, label }) => ({ id, label: text(label) })),
          blocks: block.blocks.map(changed),
        };
      default:
        return block;
    }
  };
  return blocks.map(changed);
}
