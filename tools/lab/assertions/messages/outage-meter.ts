import { setTimeout as delay } from 'node:timers/promises';
import { ScenarioError } from '../../../base/errors.ts';
import { secondsText } from '../../../base/text/units.ts';
import { LoadAwareDeadline, severeStretch } from '../../../base/waiting/load-aware-deadline.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import { gapMs, steadyMs, writeRecord } from '../../check/writes.ts';
import { type Outage, spoiledMeasurement, writeOutage } from '../../run/outage.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Pace } from '../../traffic/traffic.ts';
import { siteArea } from '../../trial/areas.ts';
import type { Trial } from '../../trial/trial.ts';
import { brokerIntervalMs, scanIntervalMs } from '../intervals.ts';
import { awaitTopicOnReplicas } from '../replication/replica-logs.ts';
import { awaitTraffic } from '../roles/group.ts';
import { masterTerms } from '../../cluster/master-terms.ts';
import { LedgerCheck } from './ledger-check.ts';
import { acknowledgesEarly, allowedLossWindows } from './loss-windows.ts';
import { storedKeys } from './master-read.ts';
import { lastFaultMs, sendsFrom } from './site-writes.ts';

/** `window` is large enough that sends waiting for an unresponsive master never fill it and block new sends. */
const pace: Pace = { rate: 20, window: 128, pollNameServerInterval: 250, tickMs: 100 };
const pollMs = 500;
/** The time that controllers with DLedger's default timeouts need to elect a leader, allowing for a split vote. */
const leaderElectionMs = 15_000;

/** Measures what a failure does to writes and to acknowledged messages, and expects no particular result. */
export class OutageMeter {
  readonly #trial: Trial;
  #outage: Outage | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async startTraffic(): Promise<void> {
    if (this.#trial.hasTraffic)
      throw new ScenarioError('This step starts the traffic: remove ", with traffic" from the earlier step.');
    await this.#trial.startTraffic(['new'], pace);
    await awaitTraffic(this.#trial);
    await awaitTopicOnReplicas(this.#trial);
  }

  /** Measures the outage. The observation lasts at least `noticedAfterMs` and at most `recoveredAfterMs` from the last fault. */
  async measure(): Promise<void> {
    const trial = this.#trial;
    const faultMs = lastFaultMs(trial);
    const deadline = new LoadAwareDeadline(faultMs + recoveredAfterMs(trial) - Date.now());
    const sites = survivingSites(trial);
    const look = () =>
      sites.map((site) => Object.assign({ site }, writeRecord(sendsFrom(trial, site), faultMs, Date.now())));
    const isOver = () => Date.now() > faultMs + noticedAfterMs(trial) && look().every(({ isWriting }) => isWriting);
    while (!isOver() && deadline.leftMs() > 0) {
      trial.cluster.assertNoUnexpectedExit();
      await delay(pollMs);
    }
    const [clients, watchedMs] = [look(), Date.now() - faultMs];
    const terms = masterTerms(trial.cluster.observer.history, trial.group);
    const master = terms.findLast(({ seenMs }) => seenMs <= faultMs)?.broker;
    const failedOver = terms.at(-1)?.broker !== master;
    const isGone = failedOver || trial.running.every(({ name }) => name !== master);
    const isEarly = isGone && master !== undefined && acknowledgesEarly(trial, master);
    const wasOverloaded = starvation.stretchIn(faultMs, Date.now()) >= severeStretch;
    if (wasOverloaded)
      trial.observe(spoiledMeasurement, true, 'the machine was overloaded while the outage was measured');
    this.#keep({
      watchedMs,
      wasOverloaded,
      clients,
      failedOver,
      acknowledgesEarly: isEarly,
      stranded: strandedCount(trial),
    });
    for (const { site, isWriting, stoppedMs } of clients) {
      const stop = stoppedMs > gapMs ? `could not write for ${secondsText(stoppedMs)}` : 'kept writing';
      const text = isWriting ? stop : `could not write at the end of ${secondsText(watchedMs)}`;
      trial.observe('outage', isWriting && stoppedMs, `clients${site === null ? '' : ` in ${site}`} ${text}`);
    }
  }

  /** Counts all lost messages. Throws for those that the settings protect, and for other violations. */
  async countLosses(): Promise<void> {
    const trial = this.#trial;
    await trial.traffic.stopProducing();
    const { lost, text, violations, overload } = await trial.with(LedgerCheck).checkAll(allowedLossWindows(trial));
    const acknowledged = trial.traffic.ledger.tally.count('SEND_OK');
    if (this.#outage !== null && overload === undefined)
      this.#keep({ ...this.#outage, messages: { acknowledged, lost: lost.length } });
    trial.observe('lost', lost.length, `${lost.length} acknowledged messages lost. ${text}`);
    assertNoViolations(violations, trial.options.evidenceFolder, overload);
  }

  #keep(outage: Outage): void {
    this.#outage = outage;
    writeOutage(this.#trial.options.evidenceFolder, outage);
  }
}

/** The time after a fault by which an unresponsive master is declared dead, or an unresponsive slave has left the SyncStateSet. */
export function noticedAfterMs(trial: Trial): number {
  const master = brokerIntervalMs(trial, 'controllerHeartBeatTimeoutMills') + scanIntervalMs(trial);
  const slave =
    brokerIntervalMs(trial, 'haMaxTimeSlaveNotCatchup') + brokerIntervalMs(trial, 'checkSyncStateSetPeriod');
  return Math.max(master, slave) + steadyMs;
}

/**
 * The time after a fault by which the cluster must have recovered. In the worst case, the controllers elect a new
 * leader, and the brokers must find it and poll it for their roles.
 */
export function recoveredAfterMs(trial: Trial): number {
  const polls =
    brokerIntervalMs(trial, 'syncControllerMetadataPeriod') + brokerIntervalMs(trial, 'syncBrokerMetadataPeriod');
  return noticedAfterMs(trial) + leaderElectionMs + polls + trial.options.profile.slack.election;
}

/**
 * The sites whose clients are measured. Clients fail with their site, but if every site is down, all are returned so
 * that the result is not empty.
 */
function survivingSites(trial: Trial): readonly (string | null)[] {
  const { placement } = trial.cluster;
  if (placement.sites.length === 0) return [null];
  const isLost = (site: string) => {
    const { servers } = siteArea(trial, site);
    const isDown = ({ name }: { readonly name: string }) => trial.cluster.process(name).state !== 'running';
    return servers.length > 0 && servers.every(isDown);
  };
  const left = placement.sites.filter((site) => !isLost(site));
  return left.length === 0 ? placement.sites : left;
}

function strandedCount(trial: Trial): number | null {
  const { replicas, running, traffic } = trial;
  if (running.length === replicas.length) return 0;
  const acknowledged = traffic.ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const logs = running.map((server) => storedKeys(trial, server));
  if (logs.includes(null)) return null;
  return acknowledged.filter(({ key }) => !logs.some((keys) => keys!.has(key))).length;
}
