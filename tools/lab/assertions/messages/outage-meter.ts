import { setTimeout as delay } from 'node:timers/promises';
import { ignoreUnlessLabBug, ScenarioError } from '../../../base/errors.ts';
import { secondsText } from '../../../base/text/units.ts';
import { LoadAwareDeadline, severeSlowdownFactor } from '../../../base/waiting/load-aware-deadline.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import { maxWriteGapMs, steadyWritesMs, computeWriteAvailability } from '../../judge/invariants/writes.ts';
import { type ClientOutage, type Outage, overloadedMeasurementNote, writeOutage } from '../../run/outage.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { acknowledgesAlone } from '../../settings/fixed-roles.ts';
import { drainBroker } from '../../traffic/drain.ts';
import { ensureTopicOnBroker } from '../../traffic/provide-topic.ts';
import type { ProducerPace } from '../../traffic/traffic.ts';
import { siteArea } from '../../trial/areas.ts';
import { type Trial } from '../../trial/trial.ts';
import { awaitTopicOnReplicas } from '../replication/replica-logs.ts';
import { awaitTraffic } from '../roles/group.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import { clientsName } from '../../cluster/plan-links.ts';
import { LedgerCheck } from './ledger-check.ts';
import { keysInBrokerLog } from './master-read.ts';
import { faultDetectionTimeMs, recoveryTimeLimitMs } from './outage-times.ts';
import { lastFaultMs, sendsFromSite } from './site-writes.ts';
import { WorkloadCheck } from './workload-check.ts';
import { keysOf } from '../../judge/history/ledger.ts';
import { canAcknowledgeUnreplicated } from './durability.ts';
import { TimelineCheck } from '../group/timeline-check.ts';

/**
 * The pace of the producers that measure an outage. `window` is so large that sends waiting for an unresponsive master
 * never fill it and block new sends.
 */
const pace: ProducerPace = { rate: 20, window: 128, pollNameServerInterval: 250, tickMs: 100 };
const pollMs = 500;
/**
 * The minimum time for which an outage is observed. A rolling restart can outlast the deadline of its last fault, and a
 * single sample would then mistake a brief gap for a lasting stop.
 */
const observedLeastMs = 5 * steadyWritesMs;

/**
 * The name of the observation that records, for each site, how many ms its clients could not write, or false if they
 * still cannot.
 */
export const outageObservationName = 'outage';

/** Measures what a failure does to writes and to acknowledged messages, and expects no particular result. */
export class OutageMeter {
  isStarted = false;
  readonly #trial: Trial;
  #outage: Outage | null = null;
  #seriesMs: number | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async startTraffic(): Promise<void> {
    if (this.#trial.hasTraffic)
      throw new ScenarioError('This step starts the traffic: remove ", with traffic" from the earlier step.');
    await this.#trial.startTraffic([this.#trial.replicas[0]!.target.release], pace);
    await awaitTraffic(this.#trial);
    const { operator, cluster, isElected } = this.#trial;
    for (const slave of isElected ? [] : await this.#trial.slaves())
      await ensureTopicOnBroker(
        operator,
        cluster.addressOf(slave),
        this.#trial.topicConfig,
        this.#trial.within('online'),
      );
    await awaitTopicOnReplicas(this.#trial);
    this.isStarted = true;
  }

  /** Makes the next measurement cover every fault from now on, instead of only the last. */
  beginSeries(): void {
    this.#seriesMs = Date.now();
  }

  /**
   * Measures the outage. The observation lasts from the last fault until `faultDetectionTimeMs`, and gives up after
   * `recoveryTimeLimitMs`.
   */
  async measure(): Promise<void> {
    const trial = this.#trial;
    const lastMs = lastFaultMs(trial);
    const faultMs = this.#seriesMs ?? lastMs;
    this.#seriesMs = null;
    const endMs = Math.max(lastMs + recoveryTimeLimitMs(trial), Date.now() + observedLeastMs);
    const deadline = new LoadAwareDeadline(endMs - Date.now());
    const sites = survivingSites(trial);
    const look = () =>
      sites.map((site) =>
        Object.assign({ site }, computeWriteAvailability(sendsFromSite(trial, site), faultMs, Date.now())),
      );
    // Clients that cannot reach the new master are observed only until `endMs`. Machine load does not extend that wait.
    const isDecided = ({ site, isWriting }: Outage['clients'][number]) =>
      isWriting || (Date.now() > endMs && isCutOffFromNewMaster(trial, site, faultMs));
    const isOver = () => Date.now() > lastMs + faultDetectionTimeMs(trial) && look().every(isDecided);
    while (!isOver() && deadline.leftMs() > 0) {
      trial.cluster.assertNoUnexpectedExit();
      await delay(pollMs);
    }
    const clients = look();
    const watchedMs = Date.now() - faultMs;
    this.#keep({
      watchedMs,
      wasOverloaded: this.#noteOverloadSince(faultMs),
      clients,
      ...failoverSince(trial, faultMs),
      stranded: await countMessagesOnlyOnDownReplicas(trial),
    });
    for (const { site, isWriting, stoppedMs } of clients) {
      const stop = stoppedMs > maxWriteGapMs ? `could not write for ${secondsText(stoppedMs)}` : 'kept writing';
      const text = isWriting ? stop : `could not write at the end of ${secondsText(watchedMs)}`;
      trial.observe(
        outageObservationName,
        isWriting && stoppedMs,
        `clients${site === null ? '' : ` in ${site}`} ${text}`,
      );
    }
    await trial.with(TimelineCheck).outlastFaults();
  }

  /** How long writes stopped before they resumed. Null if they did not. */
  get resumedAfterMs(): number | null {
    const stops = this.#measured.clients.filter(({ isWriting }) => isWriting).map(({ stoppedMs }) => stoppedMs);
    return stops.length === 0 ? null : Math.max(...stops);
  }

  /**
   * Adds the outages that Apache's clients saw to the measurement.
   * @param timedSinceMs the start of their observation, if it ends now and machine overload would invalidate it
   */
  addClients(stockClients: readonly ClientOutage[], timedSinceMs?: number): void {
    const wasOverloaded =
      this.#measured.wasOverloaded || (timedSinceMs !== undefined && this.#noteOverloadSince(timedSinceMs));
    this.#keep({ ...this.#measured, wasOverloaded, stockClients });
  }

  /** Counts all lost messages. Throws for those that the settings protect, and for other violations. */
  async countLosses(): Promise<void> {
    const trial = this.#trial;
    const { lost, text, ...counts } = await trial.with(LedgerCheck).checkDelivered();
    const workload = trial.with(WorkloadCheck).isStarted ? await trial.with(WorkloadCheck).count() : undefined;
    const overload = counts.overload ?? workload?.overload;
    const violations = [...counts.violations, ...(workload?.violations ?? [])];
    const acknowledged = trial.traffic.ledger.tally.count('SEND_OK');
    if (this.#outage !== null && overload === undefined)
      this.#keep({ ...this.#outage, messages: { acknowledged, lost: lost.length }, workload: workload?.counts });
    trial.observe('lost', lost.length, `${lost.length} acknowledged messages lost. ${text}`);
    assertNoViolations(violations, trial.options.evidenceFolder, overload);
  }

  get #measured(): Outage {
    if (this.#outage === null) throw new ScenarioError('This step must follow "the outage is measured".');
    return this.#outage;
  }

  #noteOverloadSince(sinceMs: number): boolean {
    const wasOverloaded = starvationMonitor.stretchIn(sinceMs, Date.now()) >= severeSlowdownFactor;
    if (wasOverloaded)
      this.#trial.observe(overloadedMeasurementNote, true, 'the machine was overloaded while the outage was measured');
    return wasOverloaded;
  }

  #keep(outage: Outage): void {
    this.#outage = outage;
    writeOutage(this.#trial.options.evidenceFolder, outage);
  }
}

function isCutOffFromNewMaster({ cluster, group }: Trial, site: string | null, faultMs: number): boolean {
  const term = masterTerms(cluster.observer.history, group).at(-1);
  if (site === null || term === undefined || term.seenMs <= faultMs) return false;
  return cluster.network.allLinks.some(
    ({ from, to, fault }) => from === clientsName(site) && to === term.broker && fault === 'blackholed',
  );
}

function failoverSince(trial: Trial, faultMs: number): Pick<Outage, 'failedOver' | 'acknowledgesEarly'> {
  const { cluster, group, mode: roles, replicas, running } = trial;
  const { history } = cluster.observer;
  if (roles === 'fixed') {
    const master = replicas[0]!;
    const isAlone = acknowledgesAlone(cluster.configOf(master), master.target.release);
    return { failedOver: false, acknowledgesEarly: isAlone && !running.includes(master) };
  }
  if (roles === 'dledger') {
    const routes = history
      .filter((event) => event.kind === 'route')
      .filter((route) => route.group === group && route.master !== null);
    return {
      failedOver: routes.findLast(({ atMs }) => atMs <= faultMs)?.master !== routes.at(-1)?.master,
      acknowledgesEarly: false,
    };
  }
  const terms = masterTerms(history, group);
  const master = terms.findLast(({ seenMs }) => seenMs <= faultMs)?.broker;
  const failedOver = terms.at(-1)?.broker !== master;
  const isGone = failedOver || running.every(({ name }) => name !== master);
  return { failedOver, acknowledgesEarly: isGone && master !== undefined && canAcknowledgeUnreplicated(trial, master) };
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

async function countMessagesOnlyOnDownReplicas(trial: Trial): Promise<number | null> {
  const { replicas, running, traffic } = trial;
  if (running.length === replicas.length) return 0;
  const acknowledged = traffic.ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const logs = running.map((server) => keysInBrokerLog(trial, server));
  const lacking = (all: typeof logs) => acknowledged.filter(({ key }) => !all.some((keys) => keys?.has(key))).length;
  if (!logs.includes(null)) return lacking(logs);
  // Some log files cannot be inspected, so read the replicas over the network. A replica may have more than it serves,
  // so this can only prove that every acknowledged message is on a running replica.
  const from = { topic: traffic.topic, brokerName: trial.group, consumer: 'verdict' };
  await delay(pollMs);
  const reads = running.map((server) =>
    drainBroker(trial.operator, { ...from, address: trial.cluster.addressOf(server) }).catch(ignoreUnlessLabBug),
  );
  return lacking((await Promise.all(reads)).map((rows) => keysOf(rows ?? []))) === 0 ? 0 : null;
}
