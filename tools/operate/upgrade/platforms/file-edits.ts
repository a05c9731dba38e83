import { type FileEdit, type Part, prose } from '../../../lab/upgrade/instruction.ts';
import type { Platform } from './platform.ts';
import type { Server } from '../site/server.ts';
import { blank, blanked } from '../../../base/secrets.ts';

/** The lines in which two versions of a file differ; none if they are equal. Both have the same number of lines. */
export function editBetween(file: string, before: string, after: string): FileEdit[] {
  const old = before.split('\n');
  const lines = after
    .split('\n')
    .flatMap((text, i) => (text === old[i] ? [] : [{ line: i + 1, before: old[i]!, after: text }]));
  return lines.length === 0 ? [] : [{ kind: 'edit', file, lines }];
}

export function newFile(file: string, lines: readonly string[]): FileEdit {
  return masked({ kind: 'edit', file, lines: lines.map((after, i) => ({ line: i + 1, before: null, after })) });
}

/** The edits as the runbook shows them: reversed for the old release, and without secrets. */
export function editsFor(release: 'old' | 'new', edits: readonly FileEdit[]): Part[] {
  const directed = edits.map((edit) =>
    release === 'new'
      ? edit
      : { ...edit, lines: edit.lines.map(({ line, before, after }) => ({ line, before: after, after: before! })) },
  );
  const shown = directed.map(masked);
  const hasSecrets = JSON.stringify(shown) !== JSON.stringify(directed);
  return [...shown, ...(hasSecrets ? [prose(`Keep your own values where the diff has ${blank}.`)] : [])];
}

function masked(edit: FileEdit): FileEdit {
  const lines = edit.lines.map(({ line, before, after }) => ({
    line,
    before: before && blanked(before),
    after: blanked(after),
  }));
  return { ...edit, lines };
}

/**
 * The operations of a server whose release is written in lines that others use too. Such a line may have been switched for another
 * server since, so each start first makes sure of it.
 */
export function withSharedRelease<P extends Platform>(platform: P, others: readonly Server[]): P {
  if (others.length === 0) return platform;
  const names = others.length > 3 ? `${others.length} other servers` : others.map(({ name }) => name).join(', ');
  const shared = prose(
    `These lines also apply to ${names}, from their next start on. If you have already changed them, leave them as they are.`,
  );
  return {
    ...platform,
    switchTo: (release, state) => [...platform.switchTo(release, state), shared],
    start: (state) =>
      state.isSwitched
        ? platform.start(state)
        : [
            prose(
              'This server shares these lines with others. If you changed them for another server, change them back first.',
            ),
            ...platform.switchTo('old', state),
            ...platform.start(state),
          ],
  };
}

/** A pattern that matches just this text. */
export function literal(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
}
