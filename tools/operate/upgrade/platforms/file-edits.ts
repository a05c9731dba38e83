import { t } from '../../../base/text/language.ts';
import { type FileEdit, type InstructionPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { Platform } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { abridgeChangedLine, omissionMark } from './excerpt.ts';

/**
 * Returns the edit that turns one version of a file into another, or an empty list if they are equal. Both versions
 * must have the same number of lines.
 */
export function editBetween(file: string, before: string, after: string): FileEdit[] {
  const old = before.split('\n');
  const lines = after
    .split('\n')
    .flatMap((text, i) => (text === old[i] ? [] : [{ line: i + 1, before: old[i]!, after: text }]));
  return lines.length === 0 ? [] : [{ kind: 'edit', file, lines }];
}

export function reversedEdits(edits: readonly FileEdit[]): FileEdit[] {
  return edits.map((edit) => ({
    ...edit,
    lines: edit.lines.map(({ line, before, after }) => ({ line, before: after, after: before! })),
  }));
}

export function newFileEdit(file: string, lines: readonly string[]): FileEdit {
  return { kind: 'edit', file, lines: lines.map((after, i) => ({ line: i + 1, before: null, after })) };
}

/** Formats edits for the runbook: reversed if `release` is the old one, and with unrelated values omitted. */
export function editPartsFor(release: 'old' | 'new', edits: readonly FileEdit[]): InstructionPart[] {
  const shown = edits.map(({ kind, file, lines }) => ({
    kind,
    file,
    lines: lines.map(({ line, before, after }) => {
      const [old, next] = abridgeChangedLine(before!, after);
      return release === 'new' ? { line, before: old, after: next } : { line, before: next, after: old };
    }),
  }));
  const isAbridged = shown.some(({ lines }) => lines.some(({ after }) => after.includes(omissionMark)));
  const note = textPart(
    t`Change only the words that differ. ${omissionMark} stands for other text of the line, which stays as it is.`,
  );
  return [...shown, ...(isAbridged ? [note] : [])];
}

/**
 * Adds to a file edit the information that locates the file on its host (`onHost`). This is done only if the edit
 * consists of whole ASCII lines, which a command can replace.
 */
export function withPlaceOnHost(
  part: InstructionPart,
  unit: { readonly path: string; readonly name: string } | null,
): InstructionPart {
  if (part.kind !== 'edit' || part.lines.some(({ before, after }) => !before || /[^ -~]/.test(before + after)))
    return part;
  return { ...part, onHost: { unit: part.file === unit?.path ? unit.name : null } };
}

export function describeOtherServers(others: readonly DeployedServer[]): string {
  return others.length > 3 ? t`${others.length} other servers` : others.map(({ name }) => name).join(', ');
}

/**
 * Wraps the platform of a server whose release is set in lines shared with other servers. These lines may have been
 * changed for another server, so a start on the old release first changes them back.
 */
export function withSharedRelease<P extends Platform>(platform: P, others: readonly DeployedServer[]): P {
  if (others.length === 0) return platform;
  const shared = textPart(
    t`These lines also apply to ${describeOtherServers(others)}, from their next start on. If you have already changed them, leave them as they are.`,
  );
  return {
    ...platform,
    switchedWith: [...(platform.switchedWith ?? []), ...others],
    switchTo: (release, state) => [...platform.switchTo(release, state), shared],
    start: (state) =>
      state.isSwitched
        ? platform.start(state)
        : [
            textPart(
              t`This server shares these lines with others. If you changed them for another server, change them back first.`,
            ),
            ...platform.switchTo('old', state),
            ...platform.start(state),
          ],
  };
}
