import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Settings } from '../../../base/input/settings-file.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { ConditionFailure, NotYet, SetupError } from '../../../base/errors.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { holds } from '../../../lab/upgrade/hold.ts';
import { createTopic, topic } from '../../../lab/upgrade/load-topic.ts';
import { type PlanEvent, PlanRunner, type PlanResult } from '../../../lab/upgrade/plan-runner.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { type Masters, type ScriptStep, scriptOf } from '../../../lab/upgrade/script.ts';
import { isRunning, processOf, type Site } from '../../../lab/upgrade/site.ts';
import type { Violation } from '../../../lab/check/ledger.ts';
import { UpgradeAudit } from '../../../lab/upgrade/upgrade-audit.ts';
import { type MessageCheck, UpgradeLoad } from '../../../lab/upgrade/upgrade-load.ts';
import type { SiteAccess } from '../site/access/site-access.ts';
import { siteTlsOf } from '../site/tls/site-tls.ts';
import { userFolder } from '../../../base/paths/user-folder.ts';
import { notStarted } from './not-started.ts';
import { keptOf, type OwnLogKept } from '../stores/own-messages.ts';
import { type PendingKept, pendingKept } from '../stores/pending-kept.ts';
import type { Change } from '../site/rewrite.ts';
import type { AuxiliaryFile } from '../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { Server } from '../site/server.ts';
import { doctorNotes, type UserFiles } from './doctor-notes.ts';
import { checkUserStores, copyUserStores } from '../stores/user-stores.ts';
import { prepareUserSite, type UserSite } from '../site/user-site.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { type FailoverTrial, runFailoverTrial, synchronousGroups } from '../guarantees/failover-trial.ts';
import { createScratch, removeOwnedAsync } from '../../../lab/machine/ownership.ts';

export interface RehearsalOptions {
  readonly servers: readonly Server[];
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
  readonly profile: string;
  readonly seed: number;
  /** Store folder of the user by server. */
  readonly stores: ReadonlyMap<Server, string>;
  /** Takes copies while it runs; removed at the end. */
  readonly folder: string;
  readonly evidenceFolder: string;
  /** The path of a file or folder as the user reads it. */
  readonly shown: (place: string) => string;
  readonly overrides: Settings;
  readonly access?: SiteAccess;
  /** Files beside those of the servers, such as accounts. */
  readonly auxiliaryFiles?: readonly AuxiliaryFile[];
  readonly showTheLoss: boolean;
  /** Also takes every step back again. Default: false. */
  readonly wayBack?: boolean;
  /** Ends the upgrade with a trial failover. Default: false. */
  readonly failover?: boolean;
  readonly onEvent: (event: PlanEvent) => void;
  readonly onProgress: (text: string) => void;
  readonly mayGoOn?: (step: ScriptStep) => Promise<boolean>;
}

/** What a rehearsal came to. */
export interface RehearsalResult {
  readonly script: readonly ScriptStep[];
  /** Of each group, before the upgrade. */
  readonly masters: Masters;
  readonly run: PlanResult;
  readonly messageCheck: MessageCheck | null;
  readonly ownLogs: readonly OwnLogKept[];
  /** By group, of those in whose store something waited. */
  readonly pending: readonly PendingKept[];
  /** Null when it was not asked for, or the upgrade did not complete. */
  readonly failover: FailoverTrial | null;
  /** Null when it was not asked for, or there is none. */
  readonly wayBack: WayBack | null;
}

/** Every step taken back, with traffic. */
export interface WayBack {
  readonly ms: number;
  /** Why it ended early, null when the cluster is as it was. */
  readonly failure: string | null;
  /** Over the way there and back; null when it ended early. */
  readonly messageCheck: MessageCheck | null;
}

/** Messages acknowledged in each group, and delivered, before the first step. */
const seedMessages = 50;
const messagesPerSecond = 100;

/** A user's upgrade on copies of their stores: prepared, run and checked. The originals are only read. */
export class Rehearsal implements AsyncDisposable {
  /** Where the TLS of the rehearsal differs from the user's. */
  readonly tlsNotes: readonly string[];
  readonly #options: RehearsalOptions;
  readonly #userSite: UserSite;
  readonly #resources: AsyncDisposableStack;
  /** Nothing more is copied, started or written from then on. */
  readonly #ending = new AbortController();
  #script: ScriptStep[] | undefined;

  private constructor(
    options: RehearsalOptions,
    userSite: UserSite,
    resources: AsyncDisposableStack,
    tlsNotes: readonly string[],
  ) {
    this.tlsNotes = tlsNotes;
    this.#options = options;
    this.#userSite = userSite;
    this.#resources = resources;
  }

  /** Rewrites the files; copies and starts nothing. Throws `SetupError`. */
  static async prepare(options: RehearsalOptions): Promise<Rehearsal> {
    await using resources = new AsyncDisposableStack();
    // Homes of brokers have secrets in them.
    createScratch(options.folder);
    mkdirSync(options.evidenceFolder, { recursive: true });
    resources.defer(() => removeOwnedAsync(options.folder, 'private'));
    const tls = siteTlsOf(options.servers, userFolder(), path.join(options.folder, 'tls'));
    const userSite = resources.use(await prepareUserSite({ ...options, tls, profile: readProfile(options.profile) }));
    return new Rehearsal(options, userSite, resources.move(), tls.notes);
  }

  get changes(): ReadonlyMap<Server, readonly Change[]> {
    return this.#userSite.changes;
  }

  /** The steps as they would be run; masters that are elected are not known yet, and the first replica stands for them. */
  script(): ScriptStep[] {
    const { site } = this.#userSite;
    this.#script ??= scriptOf(this.#options.plan, site, expectedMasters(site));
    return this.#script;
  }

  get expectedMasters(): Masters {
    return expectedMasters(this.#userSite.site);
  }

  /** The user's files, with the steps that change them. */
  get files(): UserFiles {
    const { site, serverOf } = this.#userSite;
    const { from, to, auxiliaryFiles } = this.#options;
    return { members: site.members, script: this.script(), serverOf, from, to, auxiliaryFiles };
  }

  /** Checks the stores, and copies nothing. Throws `SetupError` for what `run` would refuse before it starts anything. */
  async check(): Promise<void> {
    await checkUserStores({ ...this.#options, userSite: this.#userSite, script: this.script() });
  }

  /** Copies the stores, starts the cluster with load on it, runs the plan, and checks the messages. */
  async run(): Promise<RehearsalResult> {
    const {
      plan,
      seed,
      evidenceFolder,
      profile,
      onEvent,
      onProgress,
      mayGoOn,
      showTheLoss,
      wayBack = false,
      failover = false,
    } = this.#options;
    const { site, withUserPaths } = this.#userSite;
    const { deadlines } = readProfile(profile);
    const script = this.script();
    const { signal } = this.#ending;
    const own = await copyUserStores({ ...this.#options, userSite: this.#userSite, script }, signal);
    onProgress('starting the cluster in its pre-upgrade state');
    const groups = site.groups(false);
    await this.#comesUp(async () => {
      await this.#startAll();
      await holds('online', site, groups, readProfile(profile));
      for (const group of groups) await createTopic(site, group, readProfile(profile));
    });
    if (showTheLoss) {
      // A slave of fixed roles copies topics every 10 s only; without the topic it takes no message as master.
      onProgress("waiting until the slaves have the rehearsal's topic");
      await holds('topics known', site, groups, readProfile(profile));
    }
    const deadline = { deadlineMs: deadlines.online };
    await using load = await UpgradeLoad.start({
      site,
      topic,
      seed,
      evidenceFolder,
      rate: messagesPerSecond,
      deadline,
    });
    onProgress('sending and consuming');
    await this.#comesUp(() => load.flows(groups, seedMessages));
    const synchronous = synchronousGroups(site);
    const audit = new UpgradeAudit(site, plan);
    await audit.begin();
    const runner = await PlanRunner.prepare({
      site,
      plan,
      load,
      deadlines,
      onEvent: (event) => onEvent(eventIn(withUserPaths, event)),
      showTheLoss,
      mayGoOn: async (step) => {
        const goesOn = (await mayGoOn?.(step)) ?? true;
        signal.throwIfAborted();
        return goesOn;
      },
    });
    const executed = resultIn(withUserPaths, await runner.run());
    const checked = executed.outcome === 'completed' || executed.outcome === 'stopped';
    onProgress('comparing acknowledged messages with stored messages');
    const isUpgraded = executed.outcome === 'completed' && executed.harms.length === 0;
    if (isUpgraded) await audit.check();
    const broken = audit.found.map(({ check, rows, text }) => ({ check, rows, text: withUserPaths(text) }));
    const goesBack = wayBack && isUpgraded && runner.noReturn === null;
    const messageCheck = checked ? withBroken(await load.checkMessages(goesBack), broken) : null;
    await load.off();
    const ownLogs = checked ? await Promise.all(own.logs.map((log) => keptOf(log, site))) : [];
    if (checked && own.pending.length > 0) onProgress('searching for the messages that were pending in your stores');
    const pending = checked ? await Promise.all(own.pending.map((group) => pendingKept(group, site, deadline))) : [];
    const triesFailover = failover && isUpgraded;
    if (triesFailover) onProgress('trial failover: freezing the slaves, then killing the masters');
    const killed = triesFailover ? await runFailoverTrial(site, load, synchronous, readProfile(profile)) : null;
    const back =
      goesBack && messageCheck?.lost.length === 0 ? await this.#rollBack(runner, load, killed?.restart) : null;
    return {
      script: runner.script,
      masters: runner.masters,
      run: executed,
      messageCheck,
      ownLogs,
      pending,
      failover: killed?.trial ?? null,
      wayBack: back,
    };
  }

  /** @param restart starts the brokers that the trial failover has killed */
  async #rollBack(runner: PlanRunner, load: UpgradeLoad, restart?: () => Promise<void>): Promise<WayBack> {
    const { onProgress } = this.#options;
    const { site, withUserPaths } = this.#userSite;
    const groups = site.groups(false);
    try {
      await restart?.();
    } catch (thrown) {
      if (this.#ending.signal.aborted) throw thrown;
      const failure = `it could not begin, because the brokers did not recover from the trial failover. --no-failover skips the trial. ${withUserPaths(errorText(thrown))}`;
      return { ms: 0, failure, messageCheck: null };
    }
    onProgress('rolling back every step, in reverse order');
    await load.flows(groups, seedMessages);
    const startedMs = performance.now();
    const ms = () => performance.now() - startedMs;
    try {
      await runner.rollBack();
      await load.flows(groups, seedMessages);
    } catch (thrown) {
      if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) throw thrown;
      return { ms: ms(), failure: withUserPaths(thrown.message), messageCheck: null };
    }
    return { ms: ms(), failure: null, messageCheck: await load.checkMessages() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ending.abort();
    await this.#resources.disposeAsync();
  }

  /** Does what brings the cluster up. Throws `NotStarted` when it does not serve. */
  async #comesUp(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (thrown) {
      if (thrown instanceof SetupError || this.#ending.signal.aborted) throw thrown;
      const { site, withUserPaths } = this.#userSite;
      const { evidenceFolder, shown } = this.#options;
      const faults = doctorNotes(this.files).flatMap(({ when, text }) => (when === 'before' ? [text] : []));
      throw await notStarted(site, withUserPaths(errorText(thrown)), { evidenceFolder, shown, faults });
    }
  }

  /** Controllers and NameServers first, then masters, then everybody else. */
  async #startAll(): Promise<void> {
    const { site } = this.#userSite;
    const { deadlines } = readProfile(this.#options.profile);
    const masters = new Set(expectedMasters(site).values());
    const waves = [
      site.members.filter(({ role }) => role !== 'broker'),
      site.members.filter((member) => masters.has(member)),
      site.members.filter((member) => member.role === 'broker' && !masters.has(member)),
    ];
    for (const wave of waves) {
      const starting = wave.filter(({ joins }) => !joins).map(processOf);
      await Promise.all(starting.map((process) => process.start()));
      await Promise.all(starting.map((process) => process.waitReady(deadlines.ready)));
    }
    if (!site.members.some(isRunning))
      throw new SetupError('This plan cannot be rehearsed, because no server runs before its first step.');
  }
}

function withBroken(messageCheck: MessageCheck, violations: readonly Violation[]): MessageCheck {
  return { ...messageCheck, violations: [...messageCheck.violations, ...violations] };
}

function eventIn(withUserPaths: (text: string) => string, event: PlanEvent): PlanEvent {
  if ('text' in event) return { ...event, text: withUserPaths(event.text) };
  return 'reason' in event ? { ...event, reason: withUserPaths(event.reason) } : event;
}

function resultIn(withUserPaths: (text: string) => string, run: PlanResult): PlanResult {
  const steps = run.steps.map((result) => ({
    ...result,
    reason: result.reason === null ? null : withUserPaths(result.reason),
    seen: result.seen.map(withUserPaths),
  }));
  return { ...run, steps };
}

function expectedMasters(site: Site): Masters {
  return new Map(
    site.groups(false).map((group) => {
      const replicas = site.replicas(group);
      const configured = replicas.find(({ prepared: { config } }) =>
        String(config.brokerRole ?? 'ASYNC_MASTER').endsWith('_MASTER'),
      );
      return [group, configured ?? replicas[0]!] as const;
    }),
  );
}
