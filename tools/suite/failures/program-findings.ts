// What the table of `--program` says about one failure.
import type { MessageCounts, ProgramMessages, ProgramResult } from '../../lab/judge/program/result.ts';
import { doubtText } from '../../lab/judge/program/doubt-text.ts';
import type { ScenarioResult } from '../report/types.ts';

/**
 * A possible finding about a user's program: whether it applies, a short clause that states it, and the advice. A
 * finding whose clause is null is only a remark.
 */
export type ProgramFinding = readonly [applies: boolean, clause: string | null, remedy: string];

export const unknownResultsClause = 'some results are unknown';
/** A client that takes longer than this to find the new master gets a remark. */
const noticeableMs = 5_000;
const settingRemedies = {
  allAckInSyncStateSet: 'the master acknowledges before its slaves have a message. Set allAckInSyncStateSet = true.',
  transientStorePoolEnable:
    'the master acknowledges messages that are only in its own memory. Set transientStorePoolEnable = false.',
  enableElectUncleanMaster: 'a replica that is out of sync can be elected. Set enableElectUncleanMaster = false.',
};
const routeRemedies: Readonly<Record<string, string>> = {
  JAVA: " The Java client refreshes its routes every 30 s; call setPollNameServerInterval(1000) on each producer and consumer before it starts. Spring's starter has no property for that: copy RouteRefresh.java from examples/program/spring.",
  GO: ' The Go client refreshes its routes every 30 s, and has no setting for that.',
};

/** The findings that depend only on one count being above zero. */
const ofCounts: readonly (readonly [keyof MessageCounts, clause: string | null, remedy: string])[] = [
  [
    'lostRetries',
    'the server loses retries',
    'A broker took messages back for a retry, and the master has no retry for them.',
  ],
  [
    'revoked',
    'the program rolls back committed transactions',
    'The commit did not reach the new master, and the program answered its check with a rollback. Answer checks from the stored result of the transaction.',
  ],
  [
    'dropped',
    'the program skips stored messages',
    'The consumer received these messages, but did not report them as processed.',
  ],
  [
    'stuck',
    'a consumer stops committing',
    'A consumer kept receiving messages, but no longer committed them. Its listener hangs, or retries one message without end. See program.log.',
  ],
  [
    'altered',
    'the server alters messages',
    'Messages were stored or delivered with a different body, tag, keys or properties.',
  ],
  [
    'displaced',
    'the server makes the consumer skip messages',
    'The consumer had read past these queue offsets on the former master, whose messages there were truncated.',
  ],
  [
    'skipped',
    'stored messages are never delivered',
    'The consumer continued at a later queue offset. Traffic does not show whether the program or its client library chose that offset.',
  ],
  [
    'stalled',
    'stored messages are never delivered',
    'The lab could read these messages, but a consumer received nothing any more after the cluster had recovered. See program.log.',
  ],
  [
    'overdue',
    'the server holds back due or committed messages',
    'The master has delayed, timer or transactional messages that should have reached their topic, and did not during the run.',
  ],
  [
    'overdueRetries',
    'the server holds back retries',
    'The master has retries that are due, and did not move them to the retry topic.',
  ],
  [
    'notRedelivered',
    'unacknowledged POP messages never return',
    'The invisible time of these messages ended, and the consumer did not get them again. The server dropped them, unless the consumer stopped asking.',
  ],
  [
    'recalled',
    'the server delivers recalled messages',
    'Messages are in their topic although a broker confirmed their recall.',
  ],
  [
    'early',
    'the server delivers messages before they are due',
    'Delayed or timer messages arrived more than 2 s early.',
  ],
  [
    'rolledBack',
    'the server delivers rolled-back messages',
    'Messages are in their topic although the program never committed them.',
  ],
  [
    'outOfOrder',
    'messages are delivered out of order',
    'Messages arrived after others that were sent to the same queue later.',
  ],
  [
    'resent',
    'the program sends messages twice',
    'The program sent messages again that a broker had acknowledged, before any failure.',
  ],
  [
    'deadLetters',
    'messages end in a dead-letter topic',
    'The consumer rejected these messages until its retries were used up. They are stored, but are not delivered again.',
  ],
  [
    'retrying',
    null,
    'The consumer rejected some messages, and the master has them for a retry that comes after the run.',
  ],
  ['scheduled', null, 'The master has the messages that are not due yet. Their delivery was not tested.'],
  [
    'undecided',
    null,
    'The master has transactional messages that the program has neither committed nor rolled back, or whose check it answered with "unknown".',
  ],
  [
    'abandoned',
    null,
    'Some sends failed, and no later send stored the same keys or body. These messages are lost unless the program tells its caller, or retries after the run.',
  ],
  [
    'beforeStart',
    null,
    'A consumer began at the end of its queues. Messages from before its start do not count as missed.',
  ],
  [
    'failed',
    null,
    'The program reported sends as failed. They are not lost, but the program or its caller must retry them.',
  ],
];

export function messageFindings(messages: ProgramMessages, { broken }: ScenarioResult): ProgramFinding[] {
  const { lostByServer, allowedBy, unconfirmed, unreplicated, duplicates, storedTwice, resent } = messages;
  const isOverLimit = broken.some(({ check }) => check === 'program-duplicates');
  return [
    [
      lostByServer > 0,
      'the server loses acknowledged messages',
      allowedBy === null
        ? 'A broker answered SEND_OK and then lost the message, although the settings forbid that. The program is not at fault.'
        : `A broker answered SEND_OK and then lost the message. The settings allow that: ${settingRemedies[allowedBy]}`,
    ],
    [
      unconfirmed > 0,
      'the program reports failed sends as acknowledged',
      `The program reported messages as acknowledged for which no broker answered SEND_OK. ${unreplicated > 0 ? 'Treat FLUSH_SLAVE_TIMEOUT and every other status as a failure' : 'Check the result of each send'}, and retry or report the error.`,
    ],
    ...ofCounts.map(([count, clause, remedy]): ProgramFinding => [messages[count] > 0, clause, remedy]),
    [
      duplicates > 0 && resent === 0,
      isOverLimit ? 'more messages are processed twice than the limit allows' : null,
      `${storedTwice > 0 ? 'A retried send or a repeated commit or timer stores a message again, and a' : 'A'} new master can have older consumer offsets. RocketMQ delivers at least once, so make processing idempotent.`,
    ],
    [
      messages.untraceable > 0 && !messages.reportsSends,
      null,
      'Some sends failed. The lab cannot tell whether they were retried, because other messages have the same keys and body. Give each message a key of its own.',
    ],
    ...messages.doubts.map((doubt): ProgramFinding => [true, unknownResultsClause, doubtText(doubt)]),
  ];
}

export function outageFindings(
  { sending, consuming, worstQueue = consuming, wasOverloaded, staleRouteMs = 0, language = '' }: ProgramResult,
  { broken, verdict }: ScenarioResult,
): ProgramFinding[] {
  const overload: ProgramFinding = [
    wasOverloaded || (verdict === 'inconclusive' && broken.length > 0),
    unknownResultsClause,
    'This machine was overloaded during the measurement.',
  ];
  if (wasOverloaded) return [overload];
  const outages = broken.filter(({ check }) => check === 'program-outage');
  return [
    overload,
    [
      sending?.hasResumed === false,
      'sending does not resume',
      'Sending did not resume while the failure lasted. Without --program, --cluster shows whether any client can write then.',
    ],
    [
      sending?.hasResumed !== false && worstQueue?.hasResumed === false,
      'consuming does not resume',
      'A consumer got no new message while the failure lasted.',
    ],
    [
      staleRouteMs > noticeableMs,
      null,
      `The program first sent to the new master more than ${noticeableMs / 1000} s after its election.${routeRemedies[language] ?? ''}`,
    ],
    ...outages.map(({ text }): ProgramFinding => [true, 'the program stops for too long', `In this failure, ${text}.`]),
  ];
}
