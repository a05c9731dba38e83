import { fixIds } from '../../lab/targets/fixes.ts';
import { issueLink } from '../../model/known-issues/page.ts';

/** Links to the page of an issue that has a fix, and otherwise to its file. */
export function causeLink(id: string, text: string): string {
  return fixIds().includes(id) ? `[${text}](../causes/${id}.md)` : issueLink(id, text);
}
