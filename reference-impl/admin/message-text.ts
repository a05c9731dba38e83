import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemDisk } from '../base/disk.ts';
import { formatHost } from '../message/host.ts';
import { offsetMsgId, hostHex } from '../message/ids.ts';
import { decodeProperties, PropertyName } from '../message/properties.ts';
import type { StoredMessage } from '../message/types.ts';
import { padCell, formatLocalTime } from './columns.ts';
import type { AdminContext } from './command.ts';
import { javaHashOrder } from '../base/java-order.ts';
import { messageTracks } from './message-track.ts';

/** The id that mqadmin shows for a message: its UNIQ_KEY, or else its offset-based id. */
export function shownMsgId(message: StoredMessage): string {
  return decodeProperties(message.properties).get(PropertyName.UNIQ_KEY) ?? offsetBasedId(message);
}

/**
 * Prints a message's fields and its consumption state per group, and writes its body to a file.
 * @param received properties that Apache's client adds to a pulled message
 */
export async function printMessage(
  context: AdminContext,
  message: StoredMessage,
  received: Readonly<Record<string, string | number>> = {},
): Promise<void> {
  const properties = decodeProperties(message.properties);
  const shown = new Map([
    ...properties,
    ...Object.entries(received).map(([name, value]) => [name, String(value)] as const),
  ]);
  const names = javaHashOrder(shown.keys(), context.release === 'new' ? 128 : 16);
  const lines: readonly (readonly [string, string | number])[] = [
    ['OffsetID:', offsetBasedId(message)],
    ['Topic:', message.topic],
    ['Tags:', `[${properties.get(PropertyName.TAGS) ?? 'null'}]`],
    ['Keys:', `[${properties.get(PropertyName.KEYS) ?? 'null'}]`],
    ['Queue ID:', message.queueId],
    ['Queue Offset:', message.queueOffset],
    ['CommitLog Offset:', message.physicalOffset],
    ['Reconsume Times:', message.reconsumeTimes],
    ['Born Timestamp:', formatLocalTime(message.bornTimestamp)],
    ['Store Timestamp:', formatLocalTime(message.storeTimestamp)],
    ['Born Host:', formatHost(message.bornHost)],
    ['Store Host:', formatHost(message.storeHost)],
    ['System Flag:', message.sysFlag],
    ['Properties:', `{${names.map((name) => `${name}=${shown.get(name)}`).join(', ')}}`],
    ['Message Body Path:', writeBody(message)],
  ];
  for (const [name, value] of lines) context.print(`${padCell(name, -20)} ${value}\n`);
  const tracks = await messageTracks(context, message);
  // Each track is one consumer group's state for this message. Release 4.9 prints no newline between the tracks.
  const end = context.release === 'new' ? '\n' : '';
  context.print(tracks.length === 0 ? '\n\nWARN: No Consumer' : `\n\n${tracks.map((track) => track + end).join('')}`);
}

function offsetBasedId({ storeHost, physicalOffset }: StoredMessage): string {
  return offsetMsgId(hostHex(storeHost), physicalOffset);
}

function writeBody(message: StoredMessage): string {
  const folder = join(tmpdir(), 'rocketmq', 'msgbodys');
  systemDisk.makeDirectory(folder);
  const file = join(folder, shownMsgId(message));
  systemDisk.writeText(file, message.body);
  return file;
}
