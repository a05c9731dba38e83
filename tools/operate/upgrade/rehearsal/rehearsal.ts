import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Settings } from '../../../base/input/settings-file.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { SetupError } from '../../../base/errors.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { capabilities, type Capability } from '../../../lab/targets/capabilities.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { PlanEvent, PlanResult } from '../../../lab/upgrade/run/plan-result.ts';
import { type UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { unbatchedTransactionSettings, type WorkloadPart } from '../../../lab/traffic/workload/kinds.ts';
import {
  type InitialMasters,
  type ScriptStep,
  expandPlanToScript,
  expectedMasters,
} from '../../../lab/upgrade/script/script.ts';
import type { Violation } from '../../../lab/judge/history/ledger.ts';
import {
  type DisconnectionTrialResult,
  type DisconnectionCase,
  disconnectionCasesOf,
  runDisconnectionTrial,
} from '../guarantees/disconnection-trial.ts';
import type { SiteAccess } from '../site/access/site-access.ts';
import { siteTlsOf } from '../site/tls/site-tls.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { clusterNotStartedError } from './not-started.ts';
import type { RehearsalPhase } from './terminal/progress.ts';
import { compareOriginalLog, type OriginalLogComparison } from '../stores/original-log.ts';
import { type PendingMessageOutcome, awaitPendingOutcome } from '../stores/pending-outcome.ts';
import type { SettingChange } from '../../../lab/user-cluster/copy-settings.ts';
import type { AuxiliaryFile } from '../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { DeployedServer } from '../site/server.ts';
import { doctorNotes, type UserFiles } from './notes/doctor-notes.ts';
import { checkUserStores, copyUserStores } from '../stores/user-stores.ts';
import { prepareUserSite, type UserSite } from '../site/user-site.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { type FailoverTrialResults, runFailoverTrial, synchronousGroups } from '../guarantees/failover-trial.ts';
import { createScratchFolder, removeOwnedAsync } from '../../../lab/machine/ownership.ts';
import { rehearseRollback, type RollbackResult } from './rollback.ts';
import { lostCount, type MessageCheck } from '../../../lab/upgrade/load/message-check.ts';
import { type RehearsalEvidence, judgeRehearsal, rehearsalHistories } from './result/history-verdict.ts';
import { UpgradeRun, type UpgradeRunOptions } from '../../../lab/upgrade/upgrade-run.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

export interface RehearsalOptions {
  readonly servers: readonly DeployedServer[];
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
  readonly profile: string;
  readonly seed: number;
  readonly stores: ReadonlyMap<DeployedServer, string>;
  /** Scratch folder for the copies; removed at the end. */
  readonly folder: string;
  readonly evidenceFolder: string;
  /** Formats the path of a file or folder for the user. */
  readonly shown: (place: string) => string;
  readonly overrides: Settings;
  readonly access?: SiteAccess;
  /** Files other than server configurations, such as account files. */
  readonly auxiliaryFiles?: readonly AuxiliaryFile[];
  readonly proxies?: UserFiles['proxies'];
  /** The parts of the simulated production workload that the rehearsal does not run. */
  readonly without?: readonly WorkloadPart[];
  readonly showTheLoss: boolean;
  /** If true, the rollback of every step is rehearsed too. Default: false. */
  readonly wayBack?: boolean;
  /** If true, the upgrade is followed by a trial failover. Default: false. */
  readonly failover?: boolean;
  readonly onEvent: (event: PlanEvent) => void;
  readonly onProgress: (text: string, phase?: RehearsalPhase) => void;
  readonly mayGoOn?: (step: ScriptStep) => Promise<boolean>;
}

export interface RehearsalResult {
  readonly script: readonly ScriptStep[];
  /** The master of each group before the upgrade. */
  readonly masters: InitialMasters;
  readonly run: PlanResult;
  readonly messageCheck: MessageCheck | null;
  readonly ownLogs: readonly OriginalLogComparison[];
  /** What became of the messages that were pending in the user's stores, with one entry for each group that had any. */
  readonly pending: readonly PendingMessageOutcome[];
  /** Null if no trial failover was requested, or the upgrade did not complete. */
  readonly failover: FailoverTrialResults | null;
  /** Null if no rollback was requested, or none was possible. */
  readonly wayBack: RollbackResult | null;
  readonly evidence?: RehearsalEvidence;
  /**
   * The ids of the known issues that explain failed checks. The violations that they explain are left out of
   * `evidence`.
   */
  readonly shownIssues?: readonly string[];
  /** The checks that the audit has left out, each with the reason. */
  readonly notChecked?: readonly string[];
}

const messagesPerSecond = 100;

/** Prepares, runs and verifies a user's upgrade on copies of their stores. The original stores are only read. */
export class Rehearsal implements AsyncDisposable {
  /** Notes on how TLS in the rehearsal differs from the user's setup. */
  readonly tlsNotes: readonly string[];
  readonly #options: RehearsalOptions;
  readonly #userSite: UserSite;
  readonly #resources: AsyncDisposableStack;
  /** Aborted on disposal. After that, nothing more is copied, started or written. */
  readonly #disposal = new AbortController();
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

  /** Generates the rehearsal's configuration files, without copying stores or starting servers. Throws `SetupError`. */
  static async prepare(options: RehearsalOptions): Promise<Rehearsal> {
    await using resources = new AsyncDisposableStack();
    // The folder is private, because the brokers' home folders contain secrets.
    createScratchFolder(options.folder);
    mkdirSync(options.evidenceFolder, { recursive: true });
    resources.defer(() => removeOwnedAsync(options.folder, 'private'));
    const tls = siteTlsOf(options.servers, userWorkingFolder(), path.join(options.folder, 'tls'));
    const { to, without = [] } = options;
    const batches = !to.isReference && to.release === 'new' && !without.includes('transactional');
    const overrides = { ...(batches && unbatchedTransactionSettings), ...options.overrides };
    const userSite = resources.use(
      await prepareUserSite({ ...options, overrides, tls, profile: readProfile(options.profile) }),
    );
    return new Rehearsal(options, userSite, resources.move(), tls.notes);
  }

  get changes(): ReadonlyMap<DeployedServer, readonly SettingChange[]> {
    return this.#userSite.changes;
  }

  /**
   * Returns the steps as they would be run. Elected masters are not known yet, so the first replica of each group
   * stands in for its master.
   */
  script(): ScriptStep[] {
    const { site } = this.#userSite;
    this.#script ??= expandPlanToScript(this.#options.plan, site, expectedMasters(site));
    return this.#script;
  }

  get expectedMasters(): InitialMasters {
    return expectedMasters(this.#userSite.site);
  }

  get files(): UserFiles {
    const { site, serverOf } = this.#userSite;
    const { from, to, auxiliaryFiles, proxies } = this.#options;
    return { members: site.members, script: this.script(), serverOf, from, to, auxiliaryFiles, proxies };
  }

  /**
   * Checks the stores without copying them. Throws `SetupError` for anything that `run` would reject before starting
   * servers.
   */
  async check(): Promise<void> {
    await checkUserStores({ ...this.#options, userSite: this.#userSite, script: this.script() });
  }

  async run(): Promise<RehearsalResult> {
    const {
      evidenceFolder,
      profile,
      onEvent,
      onProgress,
      mayGoOn,
      wayBack = false,
      failover = false,
      proxies = [],
    } = this.#options;
    const { site, withUserPaths } = this.#userSite;
    const { deadlines } = readProfile(profile);
    const script = this.script();
    const { signal } = this.#disposal;
    const userStores = await copyUserStores({ ...this.#options, userSite: this.#userSite, script }, signal);
    onProgress('starting the cluster in its pre-upgrade state', 'start');
    const deadline = { deadlineMs: deadlines.online };
    const shownIssues: string[] = [];
    const notChecked = new Set<string>();
    await using upgrade = await this.#start({
      ...this.#options,
      site,
      profile: readProfile(profile),
      rate: messagesPerSecond,
      hasProxy: proxies.length > 0,
      provokes: true,
      isThorough: true,
      observe(kind, value, text) {
        if (kind === auditNotes.knownIssue) shownIssues.push(String(value));
        else if (kind === auditNotes.notChecked) notChecked.add(String(value));
        else if (kind === auditNotes.skipped) notChecked.add(capabilities[value as Capability]);
        else onProgress(text);
      },
      onEvent: (event) => onEvent(eventIn(withUserPaths, event)),
      async mayGoOn(step) {
        const goesOn = (await mayGoOn?.(step)) ?? true;
        signal.throwIfAborted();
        return goesOn;
      },
    });
    const { runner, load } = upgrade;
    const synchronous = synchronousGroups(site);
    const executed = resultIn(withUserPaths, await runner.run());
    const checked = executed.outcome === 'completed' || executed.outcome === 'stopped';
    onProgress('comparing acknowledged messages with stored messages', 'check');
    const isUpgraded = executed.outcome === 'completed' && executed.harms.length === 0;
    if (isUpgraded) await upgrade.audit();
    const broken = upgrade.found.map(({ check, rows, text }) => ({ check, rows, text: withUserPaths(text) }));
    const goesBack = wayBack && isUpgraded && runner.noReturn === null;
    const messageCheck = checked ? withBroken(await load.checkMessages(goesBack), broken) : null;
    await load.off();
    const ownLogs = checked ? await Promise.all(userStores.logs.map((log) => compareOriginalLog(log, site))) : [];
    if (checked && userStores.pending.length > 0)
      onProgress('searching for the messages that were pending in your stores');
    const pending = checked
      ? await Promise.all(userStores.pending.map((group) => awaitPendingOutcome(group, site, deadline)))
      : [];
    const triesFailover = failover && isUpgraded;
    const cases = triesFailover ? disconnectionCasesOf(site, synchronous) : [];
    if (triesFailover) onProgress('trial failover: freezing the slaves, then killing the masters', 'kill');
    const killed = triesFailover ? await runFailoverTrial(site, load, synchronous, readProfile(profile)) : null;
    const hasAll = lostCount(messageCheck) === 0 && !messageCheck?.violations.some(isLoss);
    const trial = killed && { restart: killed.restart, electable: cases.flatMap((otherCase) => otherCase.groups) };
    const context = {
      userSite: this.#userSite,
      upgrade,
      profile: readProfile(profile),
      onProgress,
      signal,
    };
    const back = goesBack && hasAll ? await rehearseRollback(context, trial) : null;
    if (back?.result.failure === null) await upgrade.audit();
    await upgrade[Symbol.asyncDispose]();
    const disconnected = killed === null ? [] : await this.#disconnectMasters(cases);
    const evidence = judgeRehearsal(rehearsalHistories(evidenceFolder));
    const violations = upgrade
      .unexplained(evidence.violations)
      .map((violation) => Object.assign(violation, { text: withUserPaths(violation.text) }));
    return {
      script: runner.script,
      masters: runner.masters,
      run: executed,
      messageCheck,
      ownLogs,
      pending,
      failover: killed && {
        ...killed.trial,
        elections: back?.elections,
        disconnected,
      },
      wayBack: back?.result ?? null,
      evidence: { ...evidence, violations },
      shownIssues,
      notChecked: [...notChecked],
    };
  }

  async #disconnectMasters(cases: readonly DisconnectionCase[]): Promise<DisconnectionTrialResult[]> {
    // Stop the rehearsal's cluster first. The trials depend on timing, so they must not share the machine with it.
    await this.#userSite[Symbol.asyncDispose]();
    const results: DisconnectionTrialResult[] = [];
    for (const [i, trialCase] of cases.entries()) {
      this.#disposal.signal.throwIfAborted();
      this.#options.onProgress(
        `trial failover: disconnecting a master with the settings of ${trialCase.groups.join(', ')}`,
        'disconnect',
      );
      const evidenceFolder = path.join(this.#options.evidenceFolder, 'server-logs', `disconnected-${i + 1}`);
      results.push(await runDisconnectionTrial(trialCase, { ...this.#options, evidenceFolder }, this.#resources));
    }
    return results;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#disposal.abort();
    await this.#resources.disposeAsync();
  }

  /** Throws `ClusterNotStarted` if the cluster or its load does not start. */
  async #start(options: UpgradeRunOptions): Promise<UpgradeRun> {
    try {
      return await UpgradeRun.start(options);
    } catch (thrown) {
      if (thrown instanceof SetupError || this.#disposal.signal.aborted) throw thrown;
      const { site, withUserPaths } = this.#userSite;
      const { evidenceFolder, shown } = this.#options;
      const faults = doctorNotes(this.files).flatMap(({ when, text }) => (when === 'before' ? [text] : []));
      throw await clusterNotStartedError(site, withUserPaths(errorText(thrown)), { evidenceFolder, shown, faults });
    }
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
