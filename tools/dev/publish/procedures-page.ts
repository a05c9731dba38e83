import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { instructionsFor, modesText, proceduresText, unknownRepairScope } from '../../model/procedures/instructions.ts';
import { type BrokerMode, procedureIds } from '../../model/procedures/procedure.ts';
import { proceduresPagePath } from '../../model/procedures/references.ts';

export const proceduresFile = path.join(projectRoot, proceduresPagePath);

const columns = 120;

export function proceduresPage(): string {
  const sections = procedureIds.map((id) => {
    const block = (mode: BrokerMode | null) =>
      `\`\`\`text\n${proceduresText([instructionsFor(id, { mode, release: null })!], columns)[0]}\n\`\`\``;
    // If every broker mode has a separate script, print one list of steps per mode. With a combined list, the reader
    // could easily run the wrong script.
    const { scripts } = instructionsFor(id, unknownRepairScope)!;
    const isSplit = scripts.length > 1 && scripts.every(({ modes }) => modes.length === 1);
    const lists = isSplit
      ? scripts.map(({ modes }) => `### For ${modesText(modes)}\n\n${block(modes[0]!)}`)
      : [block(null)];
    return `## ${id}\n\n${lists.join('\n\n')}`;
  });
  return `# Procedures that change a store

*Generated from \`matrix/procedures.yaml\`.*

[\`explain\`](../diagnose.md#diagnose-a-problem-from-logs), the [doctor](../doctor.md), [\`follow\`](follow.md) and the [known issues](known-issues.md) refer to these procedures
whenever files of a broker or controller must change. The commands of each one first copy the data, and stop at the first error. Keep the
backup until consumers have read what you need.

| To | Follow |
|---|---|
| rebuild a broker's consume queues from its commit log | [rebuild-queues](#rebuild-queues) |
| give a replica a new copy of its master's data | [resync-replica](#resync-replica) |
| replace a store's table, epoch file or \`brokerIdentity\` with an intact copy | [restore-file](#restore-file) |
| remove an empty file from a commit log | [remove-empty-log-file](#remove-empty-log-file) |
| move a broker's store | [move-store](#move-store) |
| move a controller's data | [move-controller-data](#move-controller-data) |

Each procedure is tested on the Apache releases that it names, and offered only for those modes. A single broker has a fixed role. The
tested group was created on 4.9.7 and upgraded, has had a failover, and has more than 20 commit log files, of which some expire before and
during the procedure. Afterwards, every replica must return every acknowledged message that has not expired.

The tests cover ordinary messages and queues in files. They do not cover RocksDB stores, tiered storage, jRaft controllers, or timer
messages and transactions that are pending. On another release, try the procedure on a copy first.

${sections.join('\n\n')}
`;
}
