// `campaign --failovers`: measures a line of the failover table instead of searching.
import { type Command, Option } from 'commander';
import { SetupError } from '../../base/errors.ts';
import { counted } from '../../base/text/units.ts';
import { type EventName, eventNames, type Layout, layouts, wantedEvents } from '../../model/known-issues/failovers.ts';
import { measureFailovers, type WantedCells } from '../../suite/campaign/failovers/measure.ts';
import { failoversExitCode, unexplainedLines } from '../../suite/campaign/failovers/outcome.ts';
import { lineTable } from '../../suite/published/failover-tables.ts';
import { positiveInteger } from '../options/arguments.ts';
import { type CommandResult, resultText } from '../../base/text/result.ts';

export interface FailoverOptions {
  readonly failovers?: Layout;
  readonly row?: readonly EventName[];
  readonly events?: number;
  readonly without?: 'typed-topics';
}

export function withFailoverOptions(program: Command): void {
  const failovers = new Option(
    '--failovers <layout>',
    'measure the failover table on long-lived clusters, instead of searching',
  );
  program
    .addOption(failovers.choices(Object.keys(layouts)).conflicts(['conf', 'against', 'from', 'shard', 'parallel']))
    .addOption(new Option('--row <events...>', 'with --failovers: only these events').choices(eventNames))
    .option(
      '--events <n>',
      'with --failovers: events of each kind (default: 10 for a pair, 3 for three)',
      positiveInteger,
    )
    .addOption(
      new Option('--without <part>', 'with --failovers: leave this out of the workload').choices(['typed-topics']),
    );
}

/** Null without `--failovers`. Throws `SetupError`. */
export function wantedCells({ failovers: layout, row, events, without }: FailoverOptions): WantedCells | null {
  if (layout !== undefined)
    return {
      layout,
      hasTypedTopics: without === undefined,
      rows: row ?? eventNames,
      events: events ?? wantedEvents[layout],
    };
  if ((row ?? events ?? without) !== undefined) throw new SetupError('--row, --events and --without need --failovers.');
  return null;
}

/** Returns the exit code. @param again the command that resumes the measurement */
export async function runFailovers(
  wanted: WantedCells,
  options: Parameters<typeof measureFailovers>[1],
  again: string,
): Promise<number> {
  const { line, lacking } = await measureFailovers(wanted, options);
  options.screen.end();
  const result: CommandResult = {
    details: [lineTable(line).join('\n')],
    verdict: `The measurement is ${lacking > 0 ? 'incomplete' : 'complete'}. The table has its losses and outages.`,
    evidence: unexplainedLines(line),
    notTested: ['other layouts and settings'],
    next:
      lacking > 0
        ? [`${counted(lacking, 'event')} to go. To resume:`, again]
        : ['Compare it with docs/reference/failovers.md.'],
  };
  console.log(`\n${resultText(result, process.stdout)}`);
  return failoversExitCode(line, lacking);
}
