import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Settings } from '../../../base/input/settings-file.ts';
import { readProfile, type Profile } from '../../../lab/settings/profile.ts';
import { SetupError } from '../../../base/errors.ts';
import { t } from '../../../base/text/language.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { capabilities, type Capability } from '../../../lab/targets/capabilities.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { PlanEvent } from '../../../lab/upgrade/run/plan-result.ts';
import { type UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { type WorkloadPart, transactionSettingsFor } from '../../../lab/traffic/workload/kinds.ts';
import {
  type InitialMasters,
  type ScriptStep,
  expandPlanToScript,
  expectedMasters,
} from '../../../lab/upgrade/script/script.ts';
import type { FailureComparison } from '../guarantees/failure-costs.ts';
import type { SiteAccess } from '../site/access/site-access.ts';
import { siteTlsOf } from '../site/tls/site-tls.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { clusterNotStartedError } from './not-started.ts';
import type { RehearsalPhase } from './terminal/progress.ts';
import type { SettingChange } from '../../../lab/user-cluster/copy-settings.ts';
import type { AuxiliaryFile } from '../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { DeployedServer } from '../site/server.ts';
import { doctorNotes, type UserFiles } from './notes/doctor-notes.ts';
import { checkUserStores, copyUserStores } from '../stores/user-stores.ts';
import { prepareUserSite, type UserSite } from '../site/user-site.ts';
import { createScratchFolder, removeOwnedAsync } from '../../../lab/machine/ownership.ts';
import { type RehearsalEvidence, judgeRehearsal } from './result/history-verdict.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { UpgradeRun } from '../../../lab/upgrade/upgrade-run.ts';
import { auditNotes } from '../../../lab/run/notes.ts';
import { type PlayedRehearsal, playRehearsal, type ScriptResult } from './play-rehearsal.ts';
import { run } from '../../../lab/runner/run.ts';
import { presentIssuesOf } from '../runbook/warnings/added-issues.ts';

export interface RehearsalOptions {
  readonly servers: readonly DeployedServer[];
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
  /** The folder of the new release on the user's hosts. Default: one beside the old folder. */
  readonly newHome?: string | undefined;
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

export interface RehearsalResult extends ScriptResult {
  readonly evidence?: RehearsalEvidence;
  /**
   * The ids of the known issues that explain failed checks. The violations that they explain are left out of
   * `evidence`.
   */
  readonly shownIssues?: readonly string[];
  /** The known issues that the cluster has before the upgrade too. A check that they fail does not stand in its way. */
  readonly presentIssues?: readonly string[];
  /** The checks that the audit has left out, each with the reason. */
  readonly notChecked?: readonly string[];
  /** When each step began, and how many ordinary messages had been acknowledged by then. */
  readonly stepStarts?: readonly StepStart[];
  /** What failures cost before and after the upgrade. Absent if that was not measured. */
  readonly failures?: readonly FailureComparison[];
}

interface StepStart {
  readonly atMs: number;
  readonly acknowledged: number;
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
  readonly #profile: Profile;
  readonly #shownIssues: string[] = [];
  readonly #notChecked = new Set<string>();
  readonly #stepStarts: StepStart[] = [];
  #script: ScriptStep[] | undefined;

  private constructor(
    options: RehearsalOptions,
    userSite: UserSite,
    resources: AsyncDisposableStack,
    tlsNotes: readonly string[],
  ) {
    this.tlsNotes = tlsNotes;
    this.#options = options;
    this.#profile = readProfile(options.profile);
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
    const overrides = { ...(!without.includes('transactional') && transactionSettingsFor(to)), ...options.overrides };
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
    this.#script ??= this.scriptFor(this.expectedMasters);
    return this.#script;
  }

  scriptFor(masters: InitialMasters): ScriptStep[] {
    return expandPlanToScript(this.#options.plan, this.#userSite.site, masters);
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
    const { evidenceFolder, onProgress } = this.#options;
    const { site, withUserPaths } = this.#userSite;
    const copied = { ...this.#options, userSite: this.#userSite, script: this.script() };
    const userStores = await copyUserStores(copied, this.#disposal.signal);
    onProgress(t`starting the cluster in its pre-upgrade state`, 'start');
    const setup = {
      cluster: site.cluster,
      profile: this.#profile,
      heldBack: site.heldBack,
      workload: () => this.#startLoad(),
      audit: (upgrade: UpgradeRun) => upgrade.audit(),
      explainFailedStart: (thrown: unknown) => this.#explainFailedStart(thrown),
    };
    let played!: PlayedRehearsal;
    await run(setup, async (upgrade) => {
      const { signal } = this.#disposal;
      const context = { ...this.#options, userSite: this.#userSite, upgrade, profile: this.#profile, signal };
      played = await playRehearsal(context, userStores);
      // The script has audited the upgraded cluster, and its trial failover leaves the brokers down.
      return played.result.wayBack?.failure === null;
    });
    const { result, upgrade } = played;
    const evidence = judgeRehearsal(readHistory(evidenceFolder));
    const violations = upgrade
      .unexplained(evidence.violations)
      .map((violation) => Object.assign(violation, { text: withUserPaths(violation.text) }));
    return {
      ...result,
      evidence: { ...evidence, violations },
      shownIssues: this.#shownIssues,
      presentIssues: presentIssuesOf(this.files),
      stepStarts: this.#stepStarts,
      notChecked: [...this.#notChecked],
    };
  }

  async #startLoad(): Promise<UpgradeRun> {
    const { onEvent, onProgress, mayGoOn, proxies = [] } = this.#options;
    const { site, withUserPaths } = this.#userSite;
    return await UpgradeRun.start({
      ...this.#options,
      site,
      profile: this.#profile,
      rate: messagesPerSecond,
      hasProxy: proxies.length > 0,
      provokes: true,
      observe: (kind, value, text) => {
        if (kind === auditNotes.knownIssue) this.#shownIssues.push(String(value));
        else if (kind === auditNotes.notChecked) this.#notChecked.add(String(value));
        else if (kind === auditNotes.skipped) this.#notChecked.add(capabilities[value as Capability]);
        else onProgress(text);
      },
      onEvent: (event) => {
        if (event.kind === 'step started')
          this.#stepStarts.push({ atMs: event.atMs, acknowledged: event.load.acknowledged });
        onEvent(eventIn(withUserPaths, event));
      },
      mayGoOn: async (step) => {
        const goesOn = (await mayGoOn?.(step)) ?? true;
        this.#disposal.signal.throwIfAborted();
        return goesOn;
      },
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#disposal.abort();
    await this.#resources.disposeAsync();
  }

  async #explainFailedStart(thrown: unknown): Promise<unknown> {
    if (thrown instanceof SetupError || this.#disposal.signal.aborted) return thrown;
    const { site, withUserPaths } = this.#userSite;
    const { evidenceFolder, shown } = this.#options;
    const faults = doctorNotes(this.files).flatMap(({ when, text }) => (when === 'before' ? [text] : []));
    return await clusterNotStartedError(site, withUserPaths(errorText(thrown)), { evidenceFolder, shown, faults });
  }
}

function eventIn(withUserPaths: (text: string) => string, event: PlanEvent): PlanEvent {
  if ('text' in event) return { ...event, text: withUserPaths(event.text) };
  return 'reason' in event ? { ...event, reason: withUserPaths(event.reason) } : event;
}
