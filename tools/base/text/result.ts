// The form in which every command ends. The result comes last, so that the last screen of a terminal or a log has it.
import { styleText } from 'node:util';
import { t } from './language.ts';
import { wrapForTerminal } from './wrap.ts';

export interface CommandResult {
  /** Tables and findings above the verdict, which are printed as they are. */
  readonly details?: readonly string[];
  readonly verdict: string;
  /** The figures behind the verdict, one line each. */
  readonly evidence?: readonly string[];
  /** Clauses without a full stop, which share one line. */
  readonly notTested?: readonly string[];
  readonly next: NextStep;
  /** Where the rest is: paths by their labels. */
  readonly files?: Readonly<Record<string, string>>;
}

/** A sentence, followed by the lines to copy, such as a command. */
export type NextStep = readonly [text: string, ...lines: string[]];

type Terminal = Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>;

/** @param terminal the stream whose width the sentences are wrapped to. Commands and paths stay whole */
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

/** Splits a ranked list into the items to print and the rest. An item about a loss is printed whatever its rank. */
export function fold<T>(
  items: readonly T[],
  most: number,
  isLoss: (item: T) => boolean,
): Record<'shown' | 'folded', T[]> {
  const { shown = [], folded = [] } = Object.groupBy(items, (item, i) =>
    i < most || isLoss(item) ? 'shown' : 'folded',
  );
  return { shown, folded };
}
