import { wrapLines } from '../../../../base/text/wrap.ts';
import { commandIndent } from '../instruction.ts';

/** A message for the operator. An `event` is a deviation from the runbook, and is kept in the upgrade record. */
export interface OperatorMessage {
  readonly kind: 'next' | 'waits' | 'done' | 'event';
  readonly text: string;
  /**
   * A key that is the same for messages that differ only in numbers, such as offsets. If omitted, the text is the key.
   */
  readonly topic?: string;
  /** If true, the message is not printed again when only its numbers change. */
  readonly isOnce?: boolean;
}

export const deviationMessage = (text: string): OperatorMessage => ({ kind: 'event', text });

/**
 * Wraps the prose of a message at spaces and leaves commands unbroken.
 * @param columns undefined if the output is not a terminal
 */
export function wrapMessage(text: string, columns: number | undefined): string {
  if (!columns) return text;
  const fold = (line: string) => {
    if (line.startsWith(commandIndent)) return line;
    return `${line.startsWith(' ') ? '  ' : ''}${wrapLines(line.trimStart(), columns - 2).join('\n  ')}`;
  };
  return text.split('\n').map(fold).join('\n');
}

/** The interval at which a message is repeated when only its numbers change. */
const repeatMs = 20_000;

export class RepeatedMessageFilter {
  /**
   * The messages for the previous snapshot, keyed by topic, with the text and time of their last printing. Null before
   * the first snapshot.
   */
  #printed: Map<string, { readonly text: string; readonly atMs: number }> | null = null;

  get isUnused(): boolean {
    return this.#printed === null;
  }

  /**
   * Filters out the messages that are already printed. A message whose text has changed is printed again after
   * `repeatMs`.
   */
  unprinted(lines: readonly OperatorMessage[], atMs: number): OperatorMessage[] {
    const before = this.#printed;
    const printed = new Map<string, { readonly text: string; readonly atMs: number }>();
    this.#printed = printed;
    return lines.filter(({ text, topic = text, isOnce = false }) => {
      const last = before?.get(topic);
      const isDue = last === undefined || (!isOnce && last.text !== text && atMs - last.atMs >= repeatMs);
      printed.set(topic, isDue ? { text, atMs } : last);
      return isDue;
    });
  }
}
