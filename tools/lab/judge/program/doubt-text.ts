import { toPrintableLine } from '../../../base/text/one-line.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { Doubt } from './result.ts';

export function doubtText(doubt: Doubt): string {
  const names = 'names' in doubt ? toPrintableLine(doubt.names.join(', ')) : '';
  const messages = 'count' in doubt ? countWithNoun(doubt.count, 'message') : '';
  return {
    'no-events':
      'The program announced the JSON protocol, but printed no event. Flush standard output after each line.',
    'ambiguous-ids': `One message has several values that the program reported as ids (${names}), so its JSON lines were not used. Give the ids a prefix that no other value has.`,
    'unmatched-ids': `The program reported ids, such as ${names}, that the lab finds in no message. Make the id a key of the message, its whole body, or a field of its JSON body.`,
    unread: `The master did not return all messages of ${names}.`,
    backlog: `A consumer was still ${messages} behind when the run ended. Lower the load.`,
    unassigned: `A consumer never read some queues of its topic, which hold ${messages}. Start all consumers of its group.`,
    unfinished: `The program received ${messages} that it had not reported as processed when the run ended. It dropped them, or is slower than the load.`,
    uncommitted: `A consumer had not committed ${messages} when the run ended. Its listener is blocked or slow, or it commits rarely. JSON lines show what it has processed.`,
    'due-retries': `The retries of ${messages} were due, and had not arrived when the run ended.`,
    'unchecked-transactions': `The transactions of ${messages} are open, and the master's checks did not come or got no answer.`,
    late: `A broker delivered ${messages} only after the consumer had repeated its request. The client may have discarded that response.`,
    'partly-sent': `The program reported ${messages} as acknowledged whose send to one of several topics failed. Unless that topic is optional, it ignores a failed send.`,
    'forgotten-commits': `The program committed ${messages}, and then answered the master's check with "unknown". The master discards them unless a later check gets a commit.`,
  }[doubt.kind];
}
