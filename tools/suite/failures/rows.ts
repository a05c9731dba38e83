import type { ClientKind } from '../../lab/judge/invariants/client-kinds.ts';
import type { MessageKindCount, Outage } from '../../lab/run/outage.ts';
import { knownIssues, workaroundText } from '../../model/known-issues/known-issue.ts';
import { lossOf, mayHaveLost } from '../report/loss.ts';
import type { ScenarioResult, Verdict } from '../report/types.ts';
import type { FailureCase } from './cases.ts';
import { consumerOutageCauses } from './classic-remedies.ts';
import { type ClientCell, clientCells } from './client-cells.ts';
import {
  adviceForMessageLoss,
  lostControllerMajorityRemarks,
  adviceForLongOutage,
  adviceForStoppedWrites,
} from './remedies.ts';

export interface FailureRow {
  readonly failure: string;
  readonly group: string;
  /** The site that is lost; null for any other failure. */
  readonly lostSite: string | null;
  readonly alike: FailureCase['alike'];
  /** Whether clients can still write during the failure. `partly` means that only the clients in `writingSites` can. */
  readonly writesContinue: 'yes' | 'partly' | 'no' | 'unknown';
  readonly writingSites: readonly string[];
  /** The longest time without an acknowledgement among the clients that can write. Null if there are none. */
  readonly stoppedMs: number | null;
  readonly watchedMs: number | null;
  /**
   * Whether acknowledged messages were lost. `stranded` means that some exist only on the failed servers. `possible`
   * means that the settings allow a loss, but none occurred.
   */
  readonly loss: 'yes' | 'stranded' | 'possible' | 'no' | 'unknown';
  /** How many messages are lost or stranded, if they were counted. */
  readonly lostMessages: number | null;
  /** The message counts of the production workload, by kind. Empty if they were not counted. */
  readonly workload: readonly MessageKindCount[];
  readonly clients: readonly ClientCell[];
  /** The scenario's verdict; null if it has not run. A loss that the settings allow does not fail the scenario. */
  readonly verdict: Verdict | null;
  readonly remedies: readonly string[];
}

type Result = Pick<ScenarioResult, 'verdict' | 'steps' | 'observations' | 'runs' | 'knownIssues' | 'messages'>;

/**
 * Builds the table row for one failure case.
 * @param outage null if the scenario did not get as far as measuring the outage
 */
export function buildFailureRow(
  failure: FailureCase,
  result: Result | undefined,
  outage: Outage | null,
  kinds: readonly ClientKind[] = [],
): FailureRow {
  const clients = clientCells(kinds, outage);
  const writing = outage?.clients.filter(({ isWriting }) => isWriting) ?? [];
  const isValid = outage !== null && !outage.wasOverloaded;
  const share = writing.length === 0 ? 'no' : writing.length === outage?.clients.length ? 'yes' : 'partly';
  const writesContinue = isValid ? share : 'unknown';
  const stoppedMs = isValid && writing.length > 0 ? Math.max(...writing.map((outage) => outage.stoppedMs)) : null;
  const loss = lossCell(failure, result, outage);
  const verdict = result?.verdict ?? null;
  const isServerLoss = result !== undefined && lossOf(result).answer === 'yes';
  const issues = knownIssueRemarks(result);
  const isExplained = verdict === 'deviates' && issues.length > 0;
  return {
    failure: failure.title,
    group: failure.group,
    lostSite: failure.kind === 'lost' && failure.area?.kind === 'site' ? failure.area.name : null,
    alike: failure.alike,
    writesContinue,
    writingSites: isValid ? writing.flatMap(({ site }) => site ?? []) : [],
    stoppedMs,
    watchedMs: outage?.watchedMs ?? null,
    loss,
    lostMessages: (loss === 'yes' ? lostCount(result, outage) : loss === 'stranded' ? outage?.stranded : null) || null,
    workload: outage?.workload ?? [],
    clients,
    verdict,
    remedies: [
      ...(writesContinue === 'no' || writesContinue === 'partly'
        ? adviceForStoppedWrites(failure, writesContinue, isExplained)
        : []),
      ...(writesContinue === 'yes' ? lostControllerMajorityRemarks(failure) : []),
      ...(outage?.wasOverloaded ? [overload] : []),
      ...adviceForLongOutage(failure, stoppedMs, outage?.failedOver ?? false),
      ...consumerOutageCauses(failure, clients),
      ...issues,
      ...(isServerLoss && !isExplained ? [serverLoss] : []),
      ...(isServerLoss || loss === 'no' || loss === 'unknown' ? [] : adviceForMessageLoss(failure, outage!)),
      ...(isServerLoss || isExplained || verdict === 'pass'
        ? []
        : [verdict === null ? notRun : verdictRemarks[verdict]]),
    ],
  };
}

export function knownIssueRemarks(result: Result | undefined): string[] {
  return knownIssues()
    .filter(({ id }) => result?.knownIssues?.includes(id))
    .map(
      (issue) => `Known issue of this release: ${issue.title} ${workaroundText(issue) ?? 'No setting prevents it.'}`,
    );
}

const serverLoss = 'The server lost messages that your settings protect. The report has the details.';
const overload = 'This machine was overloaded during the measurement. --resume with the name of this run repeats it.';
const notRun = 'The scenario has not run.';
const verdictRemarks: Readonly<Record<Exclude<Verdict, 'pass'>, string>> = {
  fail: 'The server failed a check in this scenario, for example of its recovery. The report has the details.',
  deviates: 'The scenario ran into a known issue of this release, which the report names.',
  inconclusive: 'The scenario could not be completed. The report says why.',
  unsupported: 'The tested server or this machine does not support the scenario. The report says why.',
};

/**
 * Returns the table's loss cell. The scenario reports only losses that the settings forbid, so the allowed ones are
 * added here.
 */
function lossCell(failure: FailureCase, result: Result | undefined, outage: Outage | null): FailureRow['loss'] {
  if (result !== undefined && mayHaveLost(result)) return lossOf(result).answer;
  if (lostCount(result, outage) > 0) return 'yes';
  if (outage === null) return 'unknown';
  // Only a lost machine counts as destroyed, because it may never return. A killed or paused process keeps its disk.
  const isDestroyed = failure.kind === 'lost';
  if (isDestroyed && (outage.stranded ?? 0) > 0) return 'stranded';
  // A fixed master is not replaced, so its messages are safe as long as its disk is.
  if (outage.acknowledgesEarly && (isDestroyed || failure.roles !== 'fixed')) return 'possible';
  const isCounted = outage.messages !== undefined && !(isDestroyed && outage.stranded === null);
  return isCounted && result !== undefined ? lossOf(result).answer : 'unknown';
}

function lostCount(result: Result | undefined, outage: Outage | null): number {
  if (result?.messages !== undefined) return result.messages.lost + result.messages.allowed;
  // Without a history, only the outage measurement has counts.
  const { messages, workload = [], stockClients = [] } = outage ?? {};
  const counts = [messages, ...workload, ...stockClients.map(({ afterwards }) => afterwards)];
  return counts.reduce((sum, count) => sum + (count?.lost ?? 0), 0);
}
