import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { instructionsFor, proceduresText, unknownScope } from './instructions.ts';
import { procedureIds } from './procedure.ts';
import { proceduresPageName } from './references.ts';

export const proceduresFile = path.join(projectRoot, proceduresPageName);

const columns = 120;

export function proceduresPage(): string {
  const sections = procedureIds.map((id) => {
    const [text] = proceduresText([instructionsFor(id, unknownScope)!], columns);
    return `## ${id}\n\n\`\`\`text\n${text}\n\`\`\``;
  });
  return `# Procedures that change a store

*Generated from \`matrix/procedures.yaml\`.*

[\`explain\`](../explain.md), the [doctor](../doctor.md), [\`follow\`](../follow.md) and the [known issues](known-issues.md) refer to these procedures
whenever files of a broker or controller must change. The commands of each one first copy the data, and stop at the first error. Keep the
backup until consumers have read what you need.

Each procedure is tested on the Apache releases that it names: its commands run on a store with more than ten commit log files, and then
every replica must return every acknowledged message. A procedure is offered only for the modes in which it is tested. A single broker has a
fixed role.

The tests cover ordinary messages and queues in files. They do not cover RocksDB stores, tiered storage, jRaft controllers, or timer
messages and transactions that are pending. On another release, try the procedure on a copy first.

${sections.join('\n\n')}
`;
}
