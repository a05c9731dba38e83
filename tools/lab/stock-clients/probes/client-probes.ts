import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { listText } from '../../../base/text/list.ts';
import { LoadAwareDeadline } from '../../../base/waiting/load-aware-deadline.ts';
import { groupEvidence } from '../../assertions/messages/message-evidence.ts';
import { OutageMeter } from '../../assertions/messages/outage-meter.ts';
import { faultDetectionTimeMs, recoveryTimeLimitMs, routeExpiryMs } from '../../assertions/messages/outage-times.ts';
import { lastFaultMs } from '../../assertions/messages/site-writes.ts';
import { checkTopicMessages } from '../../assertions/messages/topic-check.ts';
import { absentKeys } from '../../judge/account.ts';
import {
  type ClientEvent,
  maxClientGapMs,
  type ClientKind,
  clientKinds,
  computeClientAvailability,
  clientStateWindowMs,
  proxyClientKinds,
  repeatedCount,
  skippedKeys,
} from '../../judge/invariants/client-kinds.ts';
import { type SendAttempt, type Violation, keysOf, keyRows } from '../../judge/history/ledger.ts';
import type { ClientOutage } from '../../run/outage.ts';
import { drainTopic } from '../../traffic/drain.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { type ClientProgram, startProgram } from '../client-program.ts';
import { namesrvAddressesForClient } from '../namesrv-access.ts';
import { programEnvironment, type ProgramEvent, protocolReader } from '../protocol.ts';
import { assertNamespacesAvailable } from '../proxy/namespace.ts';
import { prepareTrialProxy, startProxy } from '../proxy/trial-proxy.ts';
import { sendAttemptFromEvent } from '../rows.ts';
import { prepareProbeProgram } from './probe-program.ts';
import { awaitBacklogOnReplicas, createProbeTopics, probeGroupPrefix, probeTopicName } from './probe-topics.ts';
import { arrivalEvidence } from '../../judge/history/messages-reading.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';

/**
 * How long a stock client keeps using a route before it refreshes it. An ordered consumer keeps using a lock that it
 * cannot renew for the same time.
 */
const staleMs = 30_000;
/**
 * How long a client may take to work again after a route changes. Once it has the new route, it may still wait for a
 * pull to time out, or for its next rebalance and lock.
 */
const catchUpMs = staleMs + 30_000 + clientStateWindowMs;
/**
 * The consumers' supply of messages lasts this much longer than the cluster's timeouts, which leaves time for the start
 * and the recovery.
 */
const spareSeconds = 600;
const pollMs = 500;

/**
 * Measures what a failure does to each kind of client. Apache's real clients are used, because whether a client turns
 * to a slave, keeps a lock or gets through the Proxy depends on its own code.
 */
export class ClientProbes implements MessageSource, AsyncDisposable {
  readonly #trial: Trial;
  readonly #resources = new AsyncDisposableStack();
  readonly #events = new Map<ClientKind, ClientEvent[]>();
  readonly #sends: SendAttempt[] = [];
  readonly #violations: Violation[] = [];
  #program: ClientProgram | null = null;
  #measured: readonly ClientOutage[] = [];
  #exhaustedMs = Infinity;
  #isChecked = false;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Starts the clients, and resolves when all of them work. Also starts the Proxy if one of them needs it. */
  async start(kinds: readonly ClientKind[]): Promise<void> {
    const trial = this.#trial;
    const seconds = spareSeconds + Math.ceil(recoveryTimeLimitMs(trial) / 1000);
    for (const kind of kinds) this.#events.set(kind, []);
    this.#exhaustedMs = Date.now() + seconds * 1000;
    await createProbeTopics(trial, kinds, seconds);
    this.#program = await this.#startProgram(kinds);
    await awaitBacklogOnReplicas(trial, seconds);
    const idle = () => kinds.filter((kind) => !this.#worksSince(kind, Date.now() - maxClientGapMs));
    await this.#watch(() => idle().length === 0, catchUpMs);
    if (idle().length > 0)
      throw new Inconclusive(
        `These stock clients do not work even without a failure: ${listText(idle())}. See stock-clients.log.`,
      );
  }

  /**
   * Observes the clients after a fault until all of them work with refreshed routes and locks, or have had enough time
   * to do so, and records their outages.
   */
  async measure(): Promise<void> {
    const trial = this.#trial;
    const faultMs = lastFaultMs(trial);
    const meter = trial.with(OutageMeter);
    const changedMs = faultMs + Math.max(routeExpiryMs(trial), meter.resumedAfterMs ?? 0);
    const earliestMs = Math.max(faultMs + faultDetectionTimeMs(trial), changedMs + staleMs + clientStateWindowMs);
    const look = () =>
      Array.from(this.#events, ([kind, events]) => ({
        kind,
        ...computeClientAvailability(events, faultMs, Date.now()),
      }));
    const isOver = () => Date.now() > earliestMs && look().every(({ state }) => state === 'works');
    await this.#watch(isOver, Math.max(earliestMs, changedMs + catchUpMs) - Date.now());
    this.#measured = look();
    meter.addClients(this.#measured, faultMs);
  }

  /** Waits for the clients after the recovery, stops them, and counts their messages. The final audit judges a loss. */
  async count(): Promise<void> {
    const trial = this.#trial;
    const recoveredMs = Date.now();
    const isWell = ({ kind }: ClientOutage) =>
      this.#worksSince(kind, recoveredMs) && skippedKeys(this.#events.get(kind)!).length === 0;
    await this.#watch(() => this.#measured.every(isWell), catchUpMs);
    await this[Symbol.asyncDispose]();
    const passedMs = Date.now() - clientStateWindowMs;
    const counted = async (outage: ClientOutage): Promise<ClientOutage> => {
      const events = this.#events.get(outage.kind)!;
      const afterwards = {
        resumes: this.#worksSince(outage.kind, recoveredMs),
        ...(await this.#judge(outage.kind, skippedKeys(events, passedMs))),
        repeated: repeatedCount(events),
      };
      return { ...outage, afterwards };
    };
    trial.with(OutageMeter).addClients(await Promise.all(this.#measured.map(counted)));
  }

  get hasUnchecked(): boolean {
    return !this.#isChecked && this.#sends.length + this.#violations.length > 0;
  }

  async checkRemaining(isHealthy: boolean, tolerance?: LossTolerance): Promise<readonly Violation[]> {
    this.#isChecked = true;
    await this[Symbol.asyncDispose]();
    const checks = Array.from(
      Map.groupBy(this.#sends, ({ topic }) => topic),
      ([topic, sent]) => checkTopicMessages(this.#trial, topic, sent, isHealthy, { tolerance }),
    );
    return this.#violations.concat(...(await Promise.all(checks)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }

  async #startProgram(kinds: readonly ClientKind[]): Promise<ClientProgram> {
    const { cluster, options, replicas } = this.#trial;
    const hasProxy = kinds.some((kind) => proxyClientKinds.includes(kind));
    const program = await prepareProbeProgram(replicas[0]!.target, hasProxy);
    const [endpoint, proxyAddr = ''] = hasProxy ? await this.#startProxy() : [];
    const namesrvAddr = (await namesrvAddressesForClient(cluster, this.#resources)).join(';');
    const env = programEnvironment({
      namesrvAddr,
      endpoint,
      topic: '',
      group: probeGroupPrefix,
      account: cluster.plan.account,
    });
    const folder = path.join(options.evidenceFolder, 'stock-clients');
    const args = [
      `-DproxyAddr=${proxyAddr}`,
      ...(await program.javaArguments(
        kinds.flatMap((kind) => [kind, probeTopicName(kind)]),
        folder,
      )),
    ];
    const run = { title: 'the stock clients', command: 'java', args, env, folder, logFile: `${folder}.log` };
    return this.#resources.use(
      await startProgram(
        run,
        protocolReader((event) => this.#record(event)),
      ),
    );
  }

  /** Starts the Proxy, and returns its addresses for gRPC clients and for remoting clients. */
  async #startProxy(): Promise<string[]> {
    await assertNamespacesAvailable('The Proxy');
    const run = await prepareTrialProxy(this.#trial);
    this.#resources.use(await startProxy(this.#trial, run));
    return [run.port, ...run.otherPorts!].map((port) => `127.0.0.1:${port}`);
  }

  #record(event: ProgramEvent): void {
    const kind = event.kind as ClientKind;
    const row = { key: event.id, atMs: Date.now(), isDone: event.event !== 'failed' };
    this.#events.get(kind)!.push(row);
    appendFileSync(
      path.join(this.#trial.options.evidenceFolder, 'stock-clients.ndjson'),
      `${JSON.stringify({ kind, ...row })}\n`,
    );
    if (event.event !== 'acknowledged') return;
    this.#sends.push({
      ...sendAttemptFromEvent(event, probeTopicName(kind)),
      ...(proxyClientKinds.includes(kind) && { isProxied: true }),
    });
    noteAcknowledged(this.#trial.options.evidenceFolder, event.id);
  }

  #worksSince(kind: ClientKind, sinceMs: number): boolean {
    return this.#events.get(kind)!.filter(({ atMs, isDone }) => isDone && atMs > sinceMs).length > 2;
  }

  /**
   * Searches the masters for a producer's messages, or for the messages that a consumer has skipped. Returns how many
   * are lost, and how many are stored but were skipped.
   */
  async #judge(kind: ClientKind, skipped: readonly string[]): Promise<{ lost: number; skipped: number }> {
    const trial = this.#trial;
    const topic = probeTopicName(kind);
    const { sends } = clientKinds[kind];
    // Prefix a consumer's keys with the topic, because every consumer's keys count from 0. These rows name no broker,
    // so no setting allows their loss.
    const rowsOf = (keys: Iterable<string>) => keyRows(Array.from(keys, (key) => (sends ? key : `${topic}-${key}`)));
    const sent = sends ? this.#sends.filter((send) => send.topic === topic) : rowsOf(skipped);
    if (sent.length === 0) return { lost: 0, skipped: 0 };
    const read = async () => {
      const served = rowsOf(keysOf(await drainTopic(trial.operator, topic, 'verdict')));
      return { ...arrivalEvidence(sent, served, kind === 'timer' ? kind : 'ordinary'), group: groupEvidence(trial) };
    };
    const { reading } = await trial.history.poll(`${topic} has its messages`, read, trial.within('switch'));
    // Do not record a producer's messages in the history here, because `checkRemaining` does that.
    if (sends) return { lost: absentKeys(trial.history.preview(reading)).size, skipped: 0 };
    for (const { key } of sent) noteAcknowledged(trial.options.evidenceFolder, key);
    const judgement = trial.history.record(reading);
    this.#violations.push(...judgement.violations);
    const lost = absentKeys(judgement).size;
    return { lost, skipped: sent.length - lost };
  }

  /**
   * Polls until `isOver` is true or the deadline passes. A timeout does not throw, because a client that does not work
   * is a valid result of the measurement.
   */
  async #watch(isOver: () => boolean, deadlineMs: number): Promise<void> {
    if (this.#program === null)
      throw new ScenarioError('This step needs stock clients, but no earlier step starts them.');
    const deadline = new LoadAwareDeadline(Math.max(0, deadlineMs));
    do {
      await delay(pollMs);
      this.#trial.cluster.assertNoUnexpectedExit();
      if (this.#program.failure !== null) throw this.#program.failure;
      if (Date.now() > this.#exhaustedMs) throw new Inconclusive('The stock consumers have run out of messages.');
    } while (!isOver() && deadline.leftMs() > 0);
  }
}
