import { markdownTable } from '../../../base/text/table.ts';
import { proofScenarioText, type ReferenceResolver } from '../references.ts';
import { rules } from '../rules/index.ts';

/** Every rule with its cases, in Markdown: what `--rules` prints. */
export function renderRules(references: ReferenceResolver): string {
  return rules
    .map(({ id, title, cases }) => {
      const rows = Object.entries(cases).map(([name, about]) => {
        const basis = about.link ?? about.reason ?? about.requirement ?? '';
        return [name, about.severity, about.finds, basis, shownProof(proofScenarioText(about, references))];
      });
      const table = markdownTable(['Case', 'Severity', 'Finds', 'Reason', 'Proof'], rows);
      return `### ${id}: ${title}\n\n${table.join('\n')}`;
    })
    .join('\n\n');
}

/** Escapes the <placeholders> in scenario outline names, which Markdown would treat as HTML. */
function shownProof(text: string): string {
  return text.replaceAll('<', '\\<');
}
