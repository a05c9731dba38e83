import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { toPrintableLine } from '../../base/text/one-line.ts';
import { bytesText } from '../../base/text/units.ts';
import { tableLines } from '../../base/text/table.ts';
import { evaluateClusterCondition } from '../../model/cluster/conditions/conditions.ts';
import { type BrokerGroup, groupsOf, replicationLagBytes } from '../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  type ControllerSnapshot,
  runsInControllerMode,
  isResponding,
  type ServerSnapshot,
  type Snapshot,
} from '../../model/cluster/snapshot.ts';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

const heading = ['GROUP', 'BROKER', 'ROLE', 'BEHIND', 'SENDS/S'];
/** The indexes of the columns that may be shortened (first the broker, then the group), and their minimum width. */
const nameColumns = [1, 0];
const nameMin = 16;

/** Renders a snapshot as lines that fit the screen. Brokers that do not fit are summarized as a count. */
export function renderSnapshot(now: Snapshot, { columns, rows }: ScreenSize): string[] {
  const { controllers, namesrvs, unchecked } = now;
  const others = [
    ...(controllers.length === 0 ? [] : [`controllers  ${controllers.map(controllerText).join(', ')}`]),
    `NameServers  ${namesrvs.map(serverText).join(', ')}`,
    ...uncheckedLines(unchecked),
  ].flatMap((line) => wrapForScreen(line, columns));
  const brokers = groupsOf(now).flatMap((group) => groupRows(now, group));
  const room = Math.max(1, rows - others.length - 2);
  const shown = brokers.length <= room ? brokers : brokers.slice(0, room - 1);
  const left = brokers.length - shown.length;
  return [...table([heading, ...shown], columns), ...(left === 0 ? [] : [`and ${left} more brokers`]), '', ...others];
}

/** Lists what could not be checked. This line stays on the screen, whereas the events with the reasons scroll away. */
function uncheckedLines(unchecked: Snapshot['unchecked']): string[] {
  const parts = Array.from(
    Map.groupBy(unchecked, ({ what }) => what),
    ([what, [first, ...others]]) =>
      `${first!.subject}${others.length === 0 ? '' : ` and ${others.length} more`} (${what})`,
  );
  return parts.length === 0 ? [] : [toPrintableLine(`NOT CHECKED  ${parts.join(', ')}`)];
}

function table(rows: readonly (readonly string[])[], columns: number): string[] {
  const widths = heading.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
  let excess = widths.reduce((sum, width) => sum + width + 2, -2) - columns;
  for (const i of nameColumns) {
    const cut = Math.max(0, Math.min(excess, widths[i]! - nameMin));
    widths[i]! -= cut;
    excess -= cut;
  }
  return tableLines(rows.map((row) => row.map((cell, i) => shortened(cell, widths[i]!))));
}

/** Shortens a text by removing its middle, because names tend to differ at their ends. */
function shortened(text: string, length: number): string {
  if (text.length <= length) return text;
  const end = Math.floor(length / 2);
  return `${text.slice(0, length - end - 1)}…${text.slice(text.length - end)}`;
}

function groupRows(now: Snapshot, group: BrokerGroup): string[][] {
  return group.replicas.map((broker, i) => {
    const isMaster = broker === group.master;
    const { sendsPerSecond } = broker;
    const sends = isMaster ? (sendsPerSecond?.toFixed(sendsPerSecond < 10 ? 1 : 0) ?? '?') : '';
    const lag = isMaster ? null : replicationLagBytes(now, group, broker);
    return [
      i === 0 ? toPrintableLine(group.name) : '',
      broker.address,
      roleText(now, group, broker),
      lag === null ? '' : bytesText(lag),
      sends,
    ];
  });
}

const syncTexts = { yes: 'in sync', no: 'NOT IN SYNC', unknown: 'sync unknown' };

function roleText(now: Snapshot, { master, record }: BrokerGroup, broker: BrokerSnapshot): string {
  if (!isResponding(broker)) return 'SILENT';
  if (broker === master) return record === undefined ? 'master' : `master, epoch ${record.masterEpoch}`;
  if (record === undefined)
    return broker.settings === null || runsInControllerMode(broker) ? syncTexts.unknown : 'slave';
  return syncTexts[evaluateClusterCondition('in the SyncStateSet', now, { servers: [broker.name] }).value];
}

function serverText(server: ServerSnapshot): string {
  return isResponding(server) ? server.address : `${server.address} SILENT`;
}

function controllerText(controller: ControllerSnapshot): string {
  return controller.metadata?.isLeader ? `${controller.address} is the leader` : serverText(controller);
}

/** The width of an event's time, so that continuation lines leave that column empty. */
const indent = ' '.repeat(9);

/**
 * Wraps a line for the screen. A word that is wider than the screen is split, because the screen cuts off long lines.
 */
export function wrapForScreen(line: string, columns: number): string[] {
  const width = Math.max(columns - indent.length, indent.length);
  if (stringWidth(line) <= width + indent.length) return [line];
  return wrapAnsi(line.slice(indent.length), width, { hard: true })
    .split('\n')
    .map((part, i) => `${i === 0 ? line.slice(0, indent.length) : indent}${part}`);
}
