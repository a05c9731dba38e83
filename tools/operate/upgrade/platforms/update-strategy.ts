import { t } from '../../../base/text/language.ts';
import { type FileEdit, manualWorkPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import { editBetween, editPartsFor } from './file-edits.ts';
import { kubectl } from './kubectl.ts';
import type { PlatformTask } from './platform.ts';

/**
 * Returns the tasks and manifest edits that keep Kubernetes from restarting all pods of a StatefulSet when its template
 * changes. `edits` is null if the operator must make them by hand.
 */
export function onDeleteStrategy(server: DeployedServer): { tasks: PlatformTask[]; edits: FileEdit[] | null } {
  const { owner, strategy } = server.container!.workload.pods!;
  if (strategy?.type === 'OnDelete') return { tasks: [], edits: [] };
  const patch = (updateStrategy: object) =>
    kubectl(server, 'patch', 'statefulset', owner, '-p', JSON.stringify({ spec: { updateStrategy } }));
  const edits = strategyEdits(server);
  const byHand = (text: string) => [manualWorkPart('edit', t`In ${strategy!.path}:${strategy!.line}, ${text}`)];
  const protect = [
    textPart(
      t`Kubernetes restarts all pods of ${owner} when their image or command changes. With OnDelete, each takes the change only when it is deleted:`,
    ),
    patch({ type: 'OnDelete', rollingUpdate: null }),
    ...(strategy === undefined ? [] : [textPart(t`Applying the manifest would undo that, so change it too.`)]),
    ...(edits === null
      ? byHand(t`replace the whole updateStrategy of ${owner} with { type: OnDelete }.`)
      : editPartsFor('new', edits)),
  ];
  const cleanup = [
    textPart(t`Turn rolling updates of ${owner} back on:`),
    patch({ type: 'RollingUpdate' }),
    ...(edits === null
      ? byHand(t`restore the updateStrategy of ${owner}, and apply the manifest.`)
      : editPartsFor('old', edits)),
  ];
  return {
    tasks: [
      { kind: 'protect', parts: protect },
      { kind: 'cleanup', parts: cleanup },
    ],
    edits,
  };
}

/**
 * Returns the manifest edit that changes the update strategy to `OnDelete`, or null if it must be made by hand.
 * Kubernetes rejects `OnDelete` together with `rollingUpdate` options, and a line edit cannot remove those.
 */
function strategyEdits({ container, sources }: DeployedServer): FileEdit[] | null {
  const { strategy } = container!.workload.pods!;
  if (strategy === undefined) return [];
  const text = sources.get(strategy.path) ?? '';
  const lines = text
    .split('\n')
    .map((line, i) => (i + 1 === strategy.line ? line.replace(/\bRollingUpdate\b/, 'OnDelete') : line));
  const edits = editBetween(strategy.path, text, lines.join('\n'));
  return strategy.hasOptions || edits.length === 0 ? null : edits;
}
