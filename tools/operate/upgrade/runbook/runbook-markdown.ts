import { type RunbookBlock, runbookLayoutOf } from './layout.ts';
import type { Runbook } from './runbook.ts';
import { displayText } from './display-text.ts';

export function renderMarkdown(runbook: Runbook): string {
  return `${[`# ${asText(displayText(runbook.title))}`, ...runbookLayoutOf(runbook).flatMap(paragraphsOf)].join('\n\n')}\n`;
}

function paragraphsOf(block: RunbookBlock): string[] {
  switch (block.kind) {
    case 'heading':
      return [`${'#'.repeat(block.level)} ${asText(block.text)}`];
    case 'paragraph': {
      const { text, label, tone } = block;
      if (label !== undefined) return [`**${label}:** ${asText(text)}`];
      return [tone === 'verdict' || tone === 'warning' ? `**${asText(text)}**` : asText(text)];
    }
    case 'list':
      return [block.items.map((item) => `- ${asText(item)}`).join('\n')];
    case 'code': {
      // A fence must be longer than any run of backticks inside it.
      const longest = Math.max(2, ...(block.lines.join('\n').match(/`+/g) ?? []).map(({ length }) => length));
      const fence = '`'.repeat(longest + 1);
      return [[`${fence}${block.language}`, ...block.lines, fence].join('\n')];
    }
    case 'step':
      return [`#### ${asText(block.title)}`, ...block.blocks.flatMap(paragraphsOf)];
    case 'task':
      // Code is not indented below the item, so that it can be copied from the plain file.
      return [`- [ ] **${asText(block.label)}**`, ...block.blocks.flatMap(paragraphsOf)];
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
