import { oneLine } from '../../base/text/one-line.ts';
import { counted, secondsText } from '../../base/text/units.ts';
import { gapMs } from '../../lab/check/writes.ts';
import type { Interruption, ProgramMessages, ProgramResult } from '../../lab/run/program-result.ts';
import { detailsOf } from '../report/failure-details.ts';
import type { ScenarioResult, TableView, Verdict } from '../report/types.ts';
import { reasonOf } from '../report/verdict.ts';
import { knownIssueRemarks } from './rows.ts';
import { withRemarks } from './view.ts';

export interface ProgramRow {
  readonly failure: string;
  /** Null if the scenario has not run. */
  readonly verdict: Verdict | null;
  /** Null if the scenario did not get as far as measuring. */
  readonly result: ProgramResult | null;
  /** What was found, each as a clause. Empty if nothing went wrong. */
  readonly findings: readonly string[];
  readonly remedies: readonly string[];
}

export interface ProgramTable {
  readonly program: string;
  readonly server: string;
  readonly rows: readonly ProgramRow[];
  readonly notes: readonly string[];
}

const heading = [
  'Failure',
  'Acknowledged',
  'Lost',
  'Never processed',
  'Processed twice',
  'Sending stops',
  'Consuming stops',
  'See',
];
/** With RocketMQ's default timeouts, the servers replace a silent master within this time. */
const longStopMs = 15_000;
const unknown = 'some results are unknown';
const settingRemedies = {
  allAckInSyncStateSet: 'the master acknowledges before its slaves have a message. Set allAckInSyncStateSet = true.',
  enableElectUncleanMaster: 'a replica that is out of sync can be elected. Set enableElectUncleanMaster = false.',
};

type Finding = readonly [applies: boolean, clause: string | null, remedy: string];

export function programRowOf(
  failure: string,
  scenario: ScenarioResult | undefined,
  result: ProgramResult | null,
): ProgramRow {
  const found = [
    ...(result?.messages === undefined ? [unfinished(scenario)] : findingsOf(result.messages, scenario!)),
    ...(result === null ? [] : outageFindings(result, scenario!)),
  ].filter(([applies]) => applies);
  return {
    failure,
    verdict: scenario?.verdict ?? null,
    result,
    findings: found.flatMap(([, clause]) => clause ?? []),
    remedies: [...found.map(([, , remedy]) => remedy), ...knownIssueRemarks(scenario)],
  };
}

function unfinished(scenario: ScenarioResult | undefined): Finding {
  if (scenario === undefined) return [true, unknown, 'The scenario has not run.'];
  const { kind, message, fields } = detailsOf(scenario);
  const hasExited = kind === 'process-exit' && fields?.process === undefined;
  const text = hasExited || kind === 'invalid-scenario' ? message : reasonOf(scenario);
  return [true, hasExited ? 'the program exits' : unknown, text.split('\n').map(oneLine).join(' ')];
}

function findingsOf(messages: ProgramMessages, { broken }: ScenarioResult): Finding[] {
  const {
    failed,
    lostByServer,
    allowedBy,
    unconfirmed,
    unreplicated,
    unprocessed,
    displaced,
    duplicates,
    storedTwice,
    resent,
  } = messages;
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
    [
      unprocessed > displaced,
      'the program skips stored messages',
      'The master has these messages, and the lab could read them. The consumer dropped them, is too slow, or began at the end of the queue.',
    ],
    [
      displaced > 0,
      'the server makes the consumer skip messages',
      'The consumer had read past these queue offsets on the former master, whose messages there were truncated.',
    ],
    [
      resent > 0,
      'the program sends messages twice',
      'The program sent messages again that a broker had acknowledged, before any failure.',
    ],
    [
      duplicates > 0 && resent === 0,
      isOverLimit ? 'more messages are processed twice than the limit allows' : null,
      `${storedTwice > 0 ? 'A retried send stores a message again, and a' : 'A'} new master can have older consumer offsets. RocketMQ delivers at least once, so make processing idempotent.`,
    ],
    [
      failed > 0,
      null,
      'The program reported sends as failed. They are not lost, but the program or its caller must retry them.',
    ],
  ];
}

function outageFindings(
  { sending, consuming, wasOverloaded }: ProgramResult,
  { broken, verdict }: ScenarioResult,
): Finding[] {
  const outages = broken.filter(({ check }) => check === 'program-outage');
  return [
    [
      wasOverloaded || (verdict === 'inconclusive' && broken.length > 0),
      unknown,
      'This machine was overloaded during the measurement.',
    ],
    [
      !wasOverloaded && !sending.hasResumed,
      'sending does not resume',
      'Sending did not resume while the failure lasted. Without --program, --cluster shows whether any client can write then.',
    ],
    [
      !wasOverloaded && sending.hasResumed && consuming?.hasResumed === false,
      'consuming does not resume',
      'Sending resumed, but the consumer got no new message while the failure lasted.',
    ],
    [
      !wasOverloaded && sending.hasResumed && sending.stoppedMs > longStopMs,
      null,
      'Most clients find a new master only when they refresh their routes, by default every 30 s. Try a shorter interval.',
    ],
    ...outages.map(
      ({ text }): Finding => [!wasOverloaded, 'the program stops for too long', `In this failure, ${text}.`],
    ),
  ];
}

export function viewOfProgram({ program, server, rows, notes }: ProgramTable): TableView {
  const findings = [...new Set(rows.flatMap((row) => row.findings))];
  const outcome = findings.length === 0 ? 'every acknowledged message is stored and processed' : findings.join('; ');
  return {
    title: `Failures of the program “${program}”, on ${server}`,
    summary: [`In ${counted(rows.length, 'failure')}: ${outcome}.`],
    isHarmless: findings.length === 0,
    heading,
    ...withRemarks(
      rows.map(({ failure, result, remedies }) => ({ cells: [failure, ...cellsOf(result)], remarks: remedies })),
    ),
    notes,
  };
}

function cellsOf(result: ProgramResult | null): string[] {
  const { messages, wasOverloaded = true, sending, consuming, watchedMs = 0 } = result ?? {};
  const stopText = (interruption: Interruption | null | undefined) => {
    if (wasOverloaded || interruption === undefined) return 'unknown';
    if (interruption === null) return 'never began';
    if (!interruption.hasResumed) return `over ${secondsText(Math.min(watchedMs, interruption.stoppedMs), 0)}`;
    return interruption.stoppedMs < gapMs ? `under ${secondsText(gapMs, 0)}` : secondsText(interruption.stoppedMs, 0);
  };
  const stops = [stopText(sending), stopText(consuming)];
  if (messages === undefined) return ['unknown', 'unknown', 'unknown', 'unknown', ...stops];
  const { acknowledged, lostByServer, unconfirmed, unprocessed, duplicates } = messages;
  const lost = [
    lostByServer > 0 && `${lostByServer} by the server`,
    unconfirmed > 0 && `${unconfirmed} by the program`,
  ];
  return [
    String(acknowledged),
    lost.filter(Boolean).join(', ') || '0',
    String(unprocessed),
    String(duplicates),
    ...stops,
  ];
}
