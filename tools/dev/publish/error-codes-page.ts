import path from 'node:path';
import { errorHints } from '../../../reference-impl/base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';

export const errorCodesFile = path.join(projectRoot, 'docs/reference/error-codes.md');

export function errorCodesPage(): string {
  const rows = Object.entries(errorHints).map(([code, hint]) => [`\`${code}\``, hint]);
  return `# Error codes

*Generated from \`reference-impl/base/errors.ts\`.*

Error messages of Switchlab, its server and its \`mqadmin\` end with one of these codes in brackets.

${markdownTable(['Code', 'What to do'], rows).join('\n')}
`;
}
