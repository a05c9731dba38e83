import type { Operator } from '../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { keyOf } from '../check/contents.ts';
import { type Delivery, groupBy, type Violation, violationsOf } from '../check/ledger.ts';
import { isReadable } from '../assertions/found-by-key.ts';
import type { Trial } from '../trial/trial.ts';

/** Of the last files of the log: more would take long. */
const lookedAtMost = 6;

/** Messages beside the ends of log files that the master does not find by the place which it tells: that is in the id of a message. */
export async function unfoundIds(trial: Trial): Promise<Violation[]> {
  const { cluster, operator, traffic } = trial;
  const { name, address } = await trial.listedMaster();
  const master = cluster.server(name);
  // One of release 4 with access control refuses newer clients: they sign another text.
  if (master.target.release === 'old') return [];
  const given = traffic.ledger.deliveries.filter((row) => row.address === address);
  return await misplaced(operator, given, Number(cluster.configOf(master).mappedFileSizeCommitLog));
}

/** Of messages that a master gave out, those beside the ends of its log files that are elsewhere than it says. */
export async function misplaced(
  operator: Operator,
  given: readonly Delivery[],
  fileBytes: number,
): Promise<Violation[]> {
  const find = async (row: Delivery): Promise<object[]> => {
    const { address, topic, queueId, queueOffset, key } = row;
    const request = { consumerGroup: TOOLS_CONSUMER, topic, queueId, queueOffset, maxMsgNums: 1 };
    const [message] = (await operator.pull(address, { ...request, suspendTimeoutMillis: 0 })).messages;
    // It may have been cut.
    if (message === undefined || keyOf(message) !== key) return [];
    const { physicalOffset } = message;
    const found = await operator.messageAt(address, physicalOffset).catch(nothingFor);
    const isRight = (found !== null && keyOf(found) === key) || !(await isReadable(operator, address, row));
    return isRight ? [] : [{ key, address, physicalOffset }];
  };
  const unfound = await Promise.all(besideFileEnds(given, fileBytes).map(find));
  return violationsOf('index', unfound.flat(), 'messages are not found by their ids');
}

function nothingFor(thrown: unknown): StoredMessage | null {
  if (refusalCode(thrown) === null) throw thrown;
  return null;
}

/** The first and the last message of each file. */
function besideFileEnds(rows: readonly Delivery[], fileBytes: number): readonly Delivery[] {
  const files = groupBy(rows, ({ physicalOffset }) => String(Math.floor(physicalOffset / fileBytes)));
  const ends = [...files.values()].flatMap((file) => {
    const inOrder = file.sort((a, b) => a.physicalOffset - b.physicalOffset);
    return inOrder.length === 1 ? inOrder : [inOrder[0]!, inOrder.at(-1)!];
  });
  return ends.slice(-lookedAtMost);
}
