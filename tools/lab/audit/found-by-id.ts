import type { Operator } from '../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { messageLedgerKey } from '../judge/history/contents.ts';
import { type Delivery, type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import { defaultSettingsOfRole } from '../settings/overridden-settings.ts';
import { isStillAtOffset } from '../assertions/messages/found-by-key.ts';
import { currentSettings, type WatchedGroup, type WatchedServer } from '../assertions/group/watched-group.ts';

/** Only this many messages, from the newest files, are checked, to save time. */
const lookedAtMost = 6;

/**
 * Checks that the master finds messages next to commit log file boundaries by their physical offset, which is part of
 * the message id.
 */
export async function checkLookupById(
  { observer, traffic }: WatchedGroup,
  master: WatchedServer,
): Promise<Violation[]> {
  // A release 4 broker with ACLs refuses newer clients, because they sign a different string.
  if (traffic === null || master.targets.at(-1)!.release === 'old') return [];
  const given = traffic.ledger.deliveries.filter((row) => row.address === master.address);
  const { mappedFileSizeCommitLog = defaultSettingsOfRole('broker').mappedFileSizeCommitLog } = currentSettings(master);
  return await checkPhysicalOffsets(observer.operator, given, Number(mappedFileSizeCommitLog));
}

/**
 * Returns violations for delivered messages next to a file boundary that cannot be found at the physical offset that
 * the master reports for them.
 */
export async function checkPhysicalOffsets(
  operator: Operator,
  given: readonly Delivery[],
  fileBytes: number,
): Promise<Violation[]> {
  const find = async (row: Delivery): Promise<object[]> => {
    const { address, topic, queueId, queueOffset, key } = row;
    const request = { consumerGroup: TOOLS_CONSUMER, topic, queueId, queueOffset, maxMsgNums: 1 };
    const [message] = (await operator.pull(address, { ...request, suspendTimeoutMillis: 0 })).messages;
    // The message may have been truncated.
    if (message === undefined || messageLedgerKey(message) !== key) return [];
    const { physicalOffset } = message;
    const found = await operator.messageAt(address, physicalOffset).catch(nothingFor);
    const isRight =
      (found !== null && messageLedgerKey(found) === key) || !(await isStillAtOffset(operator, address, row));
    return isRight ? [] : [{ key, address, physicalOffset }];
  };
  const unfound = await Promise.all(besideFileEnds(given, fileBytes).map(find));
  return violationsFromRows('index', unfound.flat(), 'messages are not found by their ids');
}

function nothingFor(thrown: unknown): StoredMessage | null {
  if (refusalCode(thrown) === null) throw thrown;
  return null;
}

/** The first and the last message of each file. */
function besideFileEnds(rows: readonly Delivery[], fileBytes: number): readonly Delivery[] {
  const files = Map.groupBy(rows, ({ physicalOffset }) => String(Math.floor(physicalOffset / fileBytes)));
  const ends = [...files.values()].flatMap((file) => {
    const inOrder = file.sort((a, b) => a.physicalOffset - b.physicalOffset);
    return inOrder.length === 1 ? inOrder : [inOrder[0]!, inOrder.at(-1)!];
  });
  return ends.slice(-lookedAtMost);
}
