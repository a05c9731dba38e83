// The elements of a runbook, which its HTML and Markdown formats render.

import { displayText } from './display-text.ts';

export type RunbookBlock =
  | { readonly kind: 'heading'; readonly level: 2 | 3; readonly id?: string; readonly text: string }
  /** `label` is shown in bold before the text. */
  | {
      readonly kind: 'paragraph';
      readonly text: string;
      readonly label?: string;
      readonly tone?: 'verdict' | 'warning' | 'aside';
    }
  /** A link to another page of the runbook. */
  | { readonly kind: 'link'; readonly file: string; readonly text: string }
  /** A link to an element of the same page. Only the HTML format has such elements. */
  | { readonly kind: 'jump'; readonly id: string; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  /** A table, whose first row has the headings. The cells have already been escaped for display. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly string[])[] }
  /** A block of code, whose lines have already been escaped for display. Each command is one line. */
  | {
      readonly kind: 'code';
      readonly language: 'sh' | 'diff' | 'text';
      readonly lines: readonly string[];
      /** For each line, the length of its common command prefix, which the HTML runbook shows in small type. */
      readonly prefixLengths?: readonly number[] | undefined;
    }
  | { readonly kind: 'step'; readonly id: string; readonly title: string; readonly blocks: readonly RunbookBlock[] }
  /** The same work on one or more hosts, each shown with a checkbox. */
  | {
      readonly kind: 'task';
      readonly boxes: readonly { readonly id: string; readonly label: string }[];
      readonly blocks: readonly RunbookBlock[];
    }
  /**
   * An appendix, which the upgrade itself does not need. The HTML format collapses it, and the Markdown format can put
   * it into the separate file `name`.
   */
  | {
      readonly kind: 'appendix';
      readonly name: 'rollback' | 'findings';
      readonly summary: string;
      readonly blocks: readonly RunbookBlock[];
    };

type Paragraph = Extract<RunbookBlock, { kind: 'paragraph' }>;

export const heading = (text: string): RunbookBlock => ({ kind: 'heading', level: 3, text: displayText(text) });
export const paragraph = (text: string, more: Pick<Paragraph, 'label' | 'tone'> = {}): RunbookBlock => ({
  kind: 'paragraph',
  text: displayText(text),
  ...more,
});
export const list = (items: readonly string[]): RunbookBlock[] =>
  items.length === 0 ? [] : [{ kind: 'list', items: items.map(displayText) }];
export const withHeading = (title: string, blocks: readonly RunbookBlock[]) =>
  blocks.length === 0 ? [] : [heading(title), ...blocks];
export const chapterBlocks = (id: string, text: string, blocks: readonly RunbookBlock[]): RunbookBlock[] =>
  blocks.length === 0 ? [] : [{ kind: 'heading', level: 2, id, text }, ...blocks];
export const step = (id: string, title: string, blocks: readonly RunbookBlock[]): RunbookBlock => ({
  kind: 'step',
  id,
  title: displayText(title),
  blocks,
});
