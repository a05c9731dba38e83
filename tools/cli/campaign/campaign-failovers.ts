// The options of `campaign --failovers`, which measures one line of the failover table instead of searching for bugs.
import { type Command, Option } from 'commander';
import { SetupError } from '../../base/errors.ts';
import { countWithNoun } from '../../base/text/units.ts';
import {
  type FailoverEventName,
  failoverEventNames,
  type MeasuredLayout,
  measuredLayouts,
  eventsWantedPerCell,
} from '../../model/known-issues/failovers.ts';
import type { KnownFailingList } from '../../model/known-issues/known-failing.ts';
import type { Verdict } from '../../base/verdict.ts';
import { measureFailovers, type FailoverCellsToMeasure } from '../../suite/campaign/failovers/measure.ts';
import {
  describeUnexplainedFailovers,
  failoversVerdict,
  failoversVerdictText,
} from '../../suite/campaign/failovers/outcome.ts';
import { failoversByEventTable } from '../../suite/published/failover-tables.ts';
import { parsePositiveInteger } from '../options/arguments.ts';
import { type CommandResult, resultText } from '../../base/text/result.ts';

export interface FailoverOptions {
  readonly failovers?: MeasuredLayout;
  readonly row?: readonly FailoverEventName[];
  readonly events?: number;
  readonly without?: 'typed-topics';
}

export function addFailoverOptions(program: Command): void {
  const failovers = new Option(
    '--failovers <layout>',
    'measure the failover table on long-lived clusters, instead of searching',
  );
  program
    .addOption(
      failovers.choices(Object.keys(measuredLayouts)).conflicts(['conf', 'against', 'from', 'shard', 'parallel']),
    )
    .addOption(new Option('--row <events...>', 'with --failovers: only these events').choices(failoverEventNames))
    .option(
      '--events <n>',
      'with --failovers: events of each kind (default: 10 for a pair, 3 for three)',
      parsePositiveInteger,
    )
    .addOption(
      new Option('--without <part>', 'with --failovers: leave this out of the workload').choices(['typed-topics']),
    );
}

/**
 * Returns the cells of the failover table that the options select, or null without `--failovers`. Throws `SetupError`.
 */
export function selectedFailoverCells({
  failovers: layout,
  row,
  events,
  without,
}: FailoverOptions): FailoverCellsToMeasure | null {
  if (layout !== undefined)
    return {
      layout,
      hasTypedTopics: without === undefined,
      rows: row ?? failoverEventNames,
      events: events ?? eventsWantedPerCell[layout],
    };
  if ((row ?? events ?? without) !== undefined) throw new SetupError('--row, --events and --without need --failovers.');
  return null;
}

/**
 * Measures the selected cells of the failover table, prints the result and returns the verdict.
 * @param again the command that resumes the measurement
 */
export async function runFailovers(
  wanted: FailoverCellsToMeasure,
  options: Parameters<typeof measureFailovers>[1],
  again: string,
  knownFailing?: KnownFailingList,
): Promise<Verdict> {
  const { line, lacking } = await measureFailovers(wanted, options);
  options.screen.end();
  const verdict = failoversVerdict(line, lacking, knownFailing);
  const result: CommandResult = {
    details: [failoversByEventTable(line).join('\n')],
    verdict: failoversVerdictText(verdict),
    evidence: describeUnexplainedFailovers(line),
    notTested: ['other layouts and settings'],
    next:
      lacking > 0
        ? [`${countWithNoun(lacking, 'event')} to go. To resume:`, again]
        : ['Compare it with docs/measurements.md#failovers.'],
  };
  console.log(`\n${resultText(result, process.stdout)}`);
  return verdict;
}
