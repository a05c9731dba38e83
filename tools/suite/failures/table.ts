import { listText } from '../../base/text/list.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';
import { clientKinds } from '../../lab/judge/invariants/client-kinds.ts';
import { maxWriteGapMs } from '../../lab/judge/invariants/writes.ts';
import type { FailureTableView } from '../report/types.ts';
import {
  cellText,
  isClientDisrupted,
  hasFinalClientResult,
  clientKindsInCells,
  clientTitlesText,
} from './client-cells.ts';
import type { FailureRow } from './rows.ts';
import { withNumberedRemarks } from './view.ts';

export interface FailureTable {
  /** The path that the user gave. */
  readonly cluster: string;
  /** What was tested, such as `Apache RocketMQ 5.5.1`. */
  readonly server: string;
  readonly rows: readonly FailureRow[];
  readonly notes: readonly string[];
}

const heading = ['Failure', 'Writes continue', 'Writes stop for', 'Acknowledged messages lost', 'See'];
const harmless = 'writes continue, and no acknowledged message is lost';

export function failureTableView(table: FailureTable): FailureTableView {
  const { cluster, server, rows, notes } = table;
  const laidOut = rows.map((row) => ({
    cells: [row.failure, writesText(row), stopText(row), lossText(row)],
    remarks: row.remedies.concat(
      lostKinds(row),
      row.alike.hosts.length === 0 ? [] : `The same failure as that of ${listText(row.alike.hosts)}.`,
    ),
  }));
  return {
    title: `Failures of ${cluster}, on ${server}`,
    summary: summaryOf(table),
    isHarmless: worstOf(rows) === harmless,
    heading,
    ...withNumberedRemarks(
      laidOut,
      rows.flatMap(({ remedies }) => remedies),
    ),
    ...clientsTable(rows),
    notes,
  };
}

function clientsTable(rows: readonly FailureRow[]): Pick<FailureTableView, 'clients'> {
  const kinds = clientKindsInCells(rows.flatMap(({ clients }) => clients));
  if (kinds.length === 0) return {};
  const cellsOf = ({ failure, clients }: FailureRow) => [
    failure,
    ...kinds.map((kind) => cellText(clients.find((cell) => cell.kind === kind))),
  ];
  return {
    clients: { heading: ['Stock clients', ...kinds.map((kind) => clientKinds[kind].title)], rows: rows.map(cellsOf) },
  };
}

function lostKinds({ workload }: FailureRow): string[] {
  const losses = workload.filter(({ lost }) => lost > 0).map(({ kind, lost }) => `${lost} ${kind}`);
  return losses.length === 0 ? [] : [`Of the lost messages, the workload had sent ${listText(losses)}.`];
}

function summaryOf({ rows }: FailureTable): string[] {
  const bySite = Map.groupBy(rows, ({ lostSite }) => lostSite);
  const sites = [...bySite].flatMap(([site, siteRows]) =>
    site === null ? [] : [`Loss of site ${site}: ${worstOf(siteRows)}.`],
  );
  return [`In the worst of ${countWithNoun(rows.length, 'failure')}: ${worstOf(rows)}.`, ...sites];
}

function worstOf(rows: readonly FailureRow[]): string {
  const writes = new Set(rows.map(({ writesContinue }) => writesContinue));
  const losses = new Set(rows.map(({ loss }) => loss));
  // Ignore the verdicts of rows that lost messages, because the summary already reports the loss.
  const verdicts = new Set(rows.flatMap(({ loss, verdict }) => (loss === 'yes' ? [] : [verdict])));
  const cells = rows.flatMap(({ clients }) => clients);
  const harms = [
    writes.has('no') ? 'writes stop' : writes.has('partly') && 'writes stop in some sites',
    losses.has('yes') || losses.has('stranded')
      ? 'acknowledged messages are lost'
      : losses.has('possible') && 'acknowledged messages can be lost',
    cells.some(isClientDisrupted) &&
      `clients stop or are impaired (${clientTitlesText(cells.filter(isClientDisrupted))})`,
    (verdicts.has('fail') || verdicts.has('deviates')) && 'the server fails a check',
    (writes.has('unknown') ||
      losses.has('unknown') ||
      verdicts.has('inconclusive') ||
      !cells.every(hasFinalClientResult)) &&
      'some results are unknown',
  ].filter((harm) => harm !== false);
  return harms.length === 0 ? harmless : harms.join('; ');
}

function writesText({ writesContinue, writingSites }: FailureRow): string {
  return writesContinue === 'partly' ? `only in ${writingSites.join(', ')}` : writesContinue;
}

function stopText({ writesContinue, stoppedMs, watchedMs }: FailureRow): string {
  if (writesContinue === 'no') return `all ${secondsText(watchedMs!, 0)} observed`;
  if (stoppedMs === null) return 'unknown';
  return stoppedMs < maxWriteGapMs ? `under ${secondsText(maxWriteGapMs, 0)}` : secondsText(stoppedMs, 0);
}

function lossText({ loss, lostMessages }: FailureRow): string {
  if (loss === 'stranded') return `YES: ${lostMessages}, unless it returns`;
  if (loss === 'yes') return lostMessages === null ? 'YES' : `YES: ${lostMessages}`;
  return loss === 'possible' ? 'POSSIBLE' : loss;
}
