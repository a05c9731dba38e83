import { t } from '../../../../base/text/language.ts';
import { type RunbookBlock, paragraph } from './blocks.ts';
import { runbookLayoutOf, mainLayoutOf, windowLayoutOf, verificationLink } from './layout.ts';
import type { Runbook } from '../runbook.ts';
import { displayText } from './display-text.ts';

export function renderMarkdown(runbook: Runbook): string {
  return pageOf(runbook.title, runbookLayoutOf(runbook));
}

/**
 * Renders the runbook's main page, its maintenance window page and their appendices as Markdown, keyed by file name.
 * Appendices get separate files, because a plain text file cannot collapse them.
 */
export function renderMarkdownFiles(runbook: Runbook): Map<string, string> {
  const pages = new Map([['runbook.md', mainLayoutOf(runbook, 'window.md', 'rollback.md')]]);
  if (runbook.conclusion.hasWindow) pages.set('window.md', windowLayoutOf(runbook, [verificationLink('runbook.md')]));
  const files = new Map<string, string>();
  for (const [file, blocks] of pages) {
    const linked = blocks.map(
      (block): RunbookBlock =>
        block.kind === 'appendix' ? { kind: 'link', file: `${block.name}.md`, text: block.summary } : block,
    );
    files.set(file, pageOf(runbook.title, linked));
    const origin = paragraph(t`This belongs to ${file}, which has the warnings.`);
    for (const appendix of blocks.filter((block) => block.kind === 'appendix'))
      files.set(`${appendix.name}.md`, pageOf(appendix.summary, [origin, ...appendix.blocks]));
  }
  return files;
}

function pageOf(title: string, blocks: readonly RunbookBlock[]): string {
  const paragraphs = [`# ${asText(displayText(title))}`, ...blocks.flatMap(paragraphsOf)];
  return paragraphs.map((text, i) => `${text}\n${needsBlankLine(text, paragraphs[i + 1]) ? '\n' : ''}`).join('');
}

/**
 * Whether a blank line must separate two Markdown paragraphs. None is put around fences, headings and list items, which
 * delimit themselves, so that a step fits on a screen.
 */
function needsBlankLine(text: string, next: string | undefined): boolean {
  if (next === undefined) return false;
  return /^[#|]/.test(next) || /^[<|]/.test(text) || !(/^(```|#)/.test(text) || /^(```|- )/.test(next));
}

function paragraphsOf(block: RunbookBlock): string[] {
  switch (block.kind) {
    case 'heading':
      return [`${'#'.repeat(block.level)} ${asText(block.text)}`];
    case 'paragraph': {
      const { text, label, tone } = block;
      if (label !== undefined) return [`- **${label}:** ${asText(text)}`];
      return [tone === 'verdict' || tone === 'warning' ? `**${asText(text)}**` : asText(text)];
    }
    case 'link':
      return [`[${asText(block.text)}](${block.file})`];
    case 'jump':
      return [];
    case 'list':
      return [block.items.map((item) => `- ${asText(item)}`).join('\n')];
    case 'table': {
      const [head, ...rows] = block.rows.map(
        (cells) => `|${cells.map((cell) => asText(cell).replaceAll('|', '\\|')).join('|')}|`,
      );
      return [[head, `|${'---|'.repeat(block.rows[0]!.length)}`, ...rows].join('\n')];
    }
    case 'code': {
      // A fence must be longer than any run of backticks inside it.
      const longest = Math.max(2, ...(block.lines.join('\n').match(/`+/g) ?? []).map(({ length }) => length));
      const fence = '`'.repeat(longest + 1);
      return [[`${fence}${block.language}`, ...block.lines, fence].join('\n')];
    }
    case 'step':
      return [`#### ${asText(block.title)}`, ...block.blocks.flatMap(paragraphsOf)];
    case 'task': {
      const item = `- [ ] ${block.boxes.map(({ label }) => `**${asText(label)}**`).join(', ')}`;
      // Code is not indented below the item, so that it can be copied from the plain file.
      const [first = '', ...rest] = block.blocks.flatMap(paragraphsOf);
      if (block.blocks[0]?.kind === 'paragraph') return [`${item}: ${first.replace(/^- /, '')}`, ...rest];
      return block.blocks[0]?.kind === 'list'
        ? [`${item}\n${first.replaceAll(/^/gm, '  ')}`, ...rest]
        : [item, first, ...rest];
    }
    default:
      return [`<details><summary>${block.summary}</summary>`, ...block.blocks.flatMap(paragraphsOf), '</details>'];
  }
}

/**
 * Escapes Markdown syntax, so that the user's names cannot start a tag, code span, emphasis, link, heading or escape.
 */
function asText(text: string): string {
  return text.replaceAll(/[<`*[]|^[#>~]|\\(?!\w)/g, String.raw`\$&`);
}
