import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import { type Delivery } from '../../judge/history/ledger.ts';
import { defaultSettingsOfRole } from '../../settings/overridden-settings.ts';
import { defineCheck, lacksTrafficTopic } from './check.ts';
import { isStillAtOffset } from './key-lookup.ts';

/** Only this many messages, from the newest files, are checked, to save time. */
const lookedAtMost = 6;

/** Looks up the messages next to the boundaries of commit log files by their physical offset, which is part of the id. */
export const idLookup = defineCheck({
  id: 'id-lookup',
  reportedAs: { check: 'index' },
  class: 'liveness',
  expects: 'messages are found by id',
  symptom: 'messages are not found by their ids',
  async observe(trial, master) {
    // With ACLs, the two releases sign a different string.
    if (master.prepared.target.release === 'old') return { skipped: 'a broker of release 4 may refuse the query' };
    const lacks = await lacksTrafficTopic(trial, master);
    if (lacks !== null) return lacks;
    const given = trial.traffic.ledger.deliveries.filter((row) => row.address === master.address);
    const { mappedFileSizeCommitLog } = { ...defaultSettingsOfRole('broker'), ...master.currentSettings };
    const lookups = await lookUpPhysicalOffsets(trial.operator, given, Number(mappedFileSizeCommitLog));
    return lookups.length > 0 ? lookups : { skipped: 'the master has delivered no message that it still has' };
  },
  violations: (lookups) => lookups.filter(({ isFound }) => !isFound),
});

export async function lookUpPhysicalOffsets(operator: Operator, given: readonly Delivery[], fileBytes: number) {
  const find = async (row: Delivery) => {
    const { address, topic, queueId, queueOffset, key } = row;
    const request = { consumerGroup: TOOLS_CONSUMER, topic, queueId, queueOffset, maxMsgNums: 1 };
    const [message] = (await operator.pull(address, { ...request, suspendTimeoutMillis: 0 })).messages;
    // The message may have been truncated.
    if (message === undefined || messageLedgerKey(message) !== key) return [];
    const { physicalOffset } = message;
    const found = await operator.messageAt(address, physicalOffset).catch(nothingFor);
    const isFound = found !== null && messageLedgerKey(found) === key;
    return isFound || (await isStillAtOffset(operator, address, row))
      ? [{ key, address, physicalOffset, isFound }]
      : [];
  };
  return (await Promise.all(besideFileEnds(given, fileBytes).map(find))).flat();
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
