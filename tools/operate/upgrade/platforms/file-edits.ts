import { type FileEdit, type Part, prose } from '../../../lab/upgrade/instruction.ts';
import type { Platform } from './platform.ts';
import type { Server } from '../site/server.ts';
import { excerpt, omitted } from './excerpt.ts';

/** The lines in which two versions of a file differ; none if they are equal. Both have the same number of lines. */
export function editBetween(file: string, before: string, after: string): FileEdit[] {
  const old = before.split('\n');
  const lines = after
    .split('\n')
    .flatMap((text, i) => (text === old[i] ? [] : [{ line: i + 1, before: old[i]!, after: text }]));
  return lines.length === 0 ? [] : [{ kind: 'edit', file, lines }];
}

export function newFile(file: string, lines: readonly string[]): FileEdit {
  return { kind: 'edit', file, lines: lines.map((after, i) => ({ line: i + 1, before: null, after })) };
}

/** The edits as the runbook shows them: reversed for the old release, and without unrelated values. */
export function editsFor(release: 'old' | 'new', edits: readonly FileEdit[]): Part[] {
  const shown = edits.map(({ kind, file, lines }) => ({
    kind,
    file,
    lines: lines.map(({ line, before, after }) => {
      const [old, next] = excerpt(before!, after);
      return release === 'new' ? { line, before: old, after: next } : { line, before: next, after: old };
    }),
  }));
  const isAbridged = shown.some(({ lines }) => lines.some(({ after }) => after.includes(omitted)));
  const note = prose(
    `Change only the words that differ. ${omitted} stands for other text of the line, which stays as it is.`,
  );
  return [...shown, ...(isAbridged ? [note] : [])];
}

/** The names of a few servers, or the number of many. */
export function othersText(others: readonly Server[]): string {
  return others.length > 3 ? `${others.length} other servers` : others.map(({ name }) => name).join(', ');
}

/**
 * The operations of a server whose release is written in lines that others use too. Such a line may have been switched for another
 * server since, so each start first makes sure of it.
 */
export function withSharedRelease<P extends Platform>(platform: P, others: readonly Server[]): P {
  if (others.length === 0) return platform;
  const shared = prose(
    `These lines also apply to ${othersText(others)}, from their next start on. If you have already changed them, leave them as they are.`,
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
