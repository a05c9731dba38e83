// The common format of every command's final output. The result is printed last, so that it is on the last screen of a
// terminal or a log.
import { styleText } from 'node:util';
import { t } from './language.ts';
import { wrapForTerminal } from './wrap.ts';

export interface CommandResult {
  /** Tables and findings above the verdict, which are printed as they are. */
  readonly details?: readonly string[];
  readonly verdict: string;
  /** The figures behind the verdict, one line each. */
  readonly evidence?: readonly string[];
  /** What the command did not test, as clauses without a full stop. They are printed on one line. */
  readonly notTested?: readonly string[];
  readonly next: NextStep;
  /** The paths of files with further details, keyed by the label to print. */
  readonly files?: Readonly<Record<string, string>>;
}

/** What the user should do next: a sentence, followed by the lines to copy, such as a command. */
export type NextStep = readonly [text: string, ...lines: string[]];

type Terminal = Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>;

/**
 * Formats a command's result for printing.
 * @param terminal the stream to whose width the sentences are wrapped. Commands and paths are never wrapped
 */
export function resultText(result: CommandResult, terminal?: Terminal): string {
  const { details = [], verdict, evidence = [], notTested = [], files = {} } = result;
  const [next, ...toCopy] = result.next;
  const wrapped = (text: string) => (terminal === undefined ? text : wrapForTerminal(text, terminal));
  const headline = wrapped(t`Result: ${verdict}`);
  const closing = [
    terminal?.isTTY ? styleText('bold', headline) : headline,
    ...evidence.map(wrapped),
    ...(notTested.length === 0 ? [] : [wrapped(t`Not tested: ${notTested.join('; ')}.`)]),
    wrapped(t`Next: ${next}`),
    ...toCopy.map((line) => `  ${line}`),
    ...Object.entries(files).map(([label, place]) => `${label}: ${place}`),
  ];
  return [...details.filter((block) => block !== ''), closing.join('\n')].join('\n\n');
}

/**
 * Splits a ranked list into the items to print and the rest. An item that reports data loss is printed regardless of
 * its rank.
 */
export function splitShownAndFolded<T>(
  items: readonly T[],
  most: number,
  isLoss: (item: T) => boolean,
): Record<'shown' | 'folded', T[]> {
  const { shown = [], folded = [] } = Object.groupBy(items, (item, i) =>
    i < most || isLoss(item) ? 'shown' : 'folded',
  );
  return { shown, folded };
}
