// Tests what a disconnected master loses. The trial runs in a separate lab cluster with the releases and settings of
// the upgraded cluster, because the servers of a rehearsal connect to each other directly, and a lost message would
// spoil the check of the rollback.

import { mkdirSync } from 'node:fs';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';
import { isLabBug } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { PinnedProducer } from '../../../lab/actions/clients/pinned-producer.ts';
import { healEverything } from '../../../lab/actions/faults/heal-everything.ts';
import { LedgerCheck } from '../../../lab/assertions/messages/ledger-check.ts';
import { OutageMeter } from '../../../lab/assertions/messages/outage-meter.ts';
import { awaitGroupOnline } from '../../../lab/assertions/roles/group.ts';
import type { Violation, SendAttempt } from '../../../lab/judge/history/ledger.ts';
import { startLinkServer } from '../../../lab/network/link-server.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import type { Topology } from '../../../lab/settings/topology-nodes.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import type { Trial } from '../../../lab/trial/trial.ts';
import { upgradeTargets } from '../../../lab/upgrade/scenarios/cluster-site.ts';
import { type Site, type SiteMember, isRunning } from '../../../lab/upgrade/site.ts';
import { copySettingsForScenario } from '../../../lab/user-cluster/scenario-copy.ts';
import { profileForClusterTimeouts } from '../../../lab/user-cluster/own-timeouts.ts';
import { confFileOf } from '../site/conf-file-of.ts';
import { compareReplicas } from '../../../lab/assertions/replication/replica-comparison.ts';
import { realHost } from '../../../lab/host/real/real-host.ts';
import { lossAllowedBySettings } from '../../../lab/assertions/messages/message-evidence.ts';
import { readProcessEvidence } from '../../../lab/audit/process-files.ts';
import { attributeFailuresToIssues } from '../../../lab/judge/credit/credit.ts';
import { violationFailure } from '../../../lab/run/violations.ts';
import { type Target, inheritedRelease } from '../../../lab/targets/target.ts';
import { knownIssues, releaseMayHaveIssue } from '../../../model/known-issues/known-issue.ts';
import { TimelineCheck } from '../../../lab/assertions/group/timeline-check.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { groupSetup } from '../../../lab/runner/group-setup.ts';
import { run } from '../../../lab/runner/run.ts';

/** The result of disconnecting a master. These fields appear in the JSON output. */
export type DisconnectionTrialResult = {
  /** The broker groups to which the result applies. Groups with the same settings share one trial. */
  readonly groups: readonly string[];
  /** True if the groups' settings before the upgrade allowed no message loss. */
  readonly wasSynchronous: boolean;
  /**
   * The checks that failed. A message loss that the settings after the upgrade allow does not count as a failed check.
   */
  readonly violations?: readonly Pick<Violation, 'check' | 'text'>[];
} & (
  | {
      readonly acknowledged: number;
      readonly lost: number;
      /** How long writes stopped; null if they did not resume until the old master was back. */
      readonly stoppedMs: number | null;
      /** The lost messages, by the kind of producer that sent them. */
      readonly losses?: readonly LossPeriod[];
      /** The known issues that explain every lost message and every failed check. Empty if anything is unexplained. */
      readonly knownIssues?: readonly string[];
    }
  | { readonly lost: null; readonly reason: string }
);

/** The time in which one kind of producer got acknowledgements for messages that were then lost. */
export interface LossPeriod {
  /** The kind of producer. A producer with a stale route keeps sending to the old master after the election. */
  readonly producer: 'stale route' | 'current route';
  readonly lost: number;
  readonly ms: number;
}

export interface DisconnectionCase extends Pick<DisconnectionTrialResult, 'groups' | 'wasSynchronous'> {
  readonly topology: Topology;
  readonly targets: Targets;
}

interface DisconnectionOptions {
  readonly profile: string;
  readonly seed: number;
  readonly evidenceFolder: string;
  readonly onProgress?: (text: string) => void;
}

/**
 * Returns the disconnection trials to run: one for each distinct configuration among the running groups whose master
 * the controllers can replace. It must be called before the rollback.
 * @param before the result of `synchronousGroups` before the upgrade
 */
export function disconnectionCasesOf(site: Site, before: ReadonlySet<string>): DisconnectionCase[] {
  const elected = site.brokers.filter((member) => isRunning(member) && canBeElected(member.prepared.config));
  const groups = [...Map.groupBy(elected, ({ group }) => group!)]
    .filter(([, replicas]) => replicas.length > 1)
    .map(([group, replicas]) => ({
      group,
      broker: replicas[0]!,
      wasSynchronous: before.has(replicas[0]!.replaces ?? group),
      configs: replicas.map((replica) => labSettingsOf(replica, 'broker')),
    }));
  const alike = Map.groupBy(groups, ({ configs, wasSynchronous }) =>
    JSON.stringify([
      wasSynchronous,
      configs.map((config) => JSON.stringify(config, Object.keys(config).sort())).sort(),
    ]),
  );
  return [...alike.values()].map((same) => {
    const { broker, wasSynchronous, configs } = same[0]!;
    const servers = { namesrv: site.namesrvs[0]!, controller: site.controllers.find(isRunning)!, broker };
    const { release } = servers.namesrv.prepared.target;
    const topology: Topology = {
      namesrvs: [{ release, controller: false, guest: false, config: labSettingsOf(servers.namesrv, 'namesrv') }],
      controllers: [{ guest: false, config: labSettingsOf(servers.controller, 'controller') }],
      brokers: [
        {
          group: 'broker-a',
          release: 'new',
          roles: 'elected',
          replicas: configs.length,
          guests: [],
          config: {},
          configs,
        },
      ],
    };
    // Copy each role's target now, because the rollback changes the targets of the site's processes.
    const byRole = new Map(Object.entries(servers).map(([role, { prepared }]) => [role, prepared.target]));
    const targets: Targets = { ...upgradeTargets(site.from, site.to), of: (role) => byRole.get(role)! };
    return { groups: same.map(({ group }) => group), wasSynchronous, topology, targets };
  });
}

const canBeElected = (config: Settings) => roleModeOf(config) === 'elected' && !isSettingTrue(config.asyncLearner);

function labSettingsOf({ prepared: { target, config } }: SiteMember, role: SiteMember['role']): Settings {
  const { brokerPermission: _, brokerId: _id, ...portable } = config;
  return copySettingsForScenario(confFileOf(role, target, portable), role);
}

/**
 * Cuts a master off from the other servers while a producer keeps sending to it, reconnects it after the failover, and
 * counts the acknowledged messages that the group no longer has.
 * @param resources receives the processes, so that an interrupted rehearsal can stop them
 */
export async function runDisconnectionTrial(
  { topology, targets, ...subject }: DisconnectionCase,
  { profile: name, seed, evidenceFolder, onProgress }: DisconnectionOptions,
  resources: AsyncDisposableStack,
): Promise<DisconnectionTrialResult> {
  const hasOwnTimeouts = name === 'documented';
  const profile = hasOwnTimeouts ? profileForClusterTimeouts(readProfile(name), topology) : readProfile(name);
  await using stack = resources.use(new AsyncDisposableStack());
  try {
    mkdirSync(evidenceFolder, { recursive: true });
    const { url: toxiproxyUrl } = stack.use(await startLinkServer({ runFolder: evidenceFolder }));
    const options = {
      topology,
      targets,
      profile,
      seed,
      evidenceFolder,
      host: realHost(toxiproxyUrl),
      observe: () => undefined,
    };
    const setup = await groupSetup(options, null);
    stack.use(setup.cluster);
    const audit = async (trial: Trial) => void (await compareReplicas(trial, 'master disconnected'));
    const explain = (violations: readonly Violation[]) =>
      issuesExplaining(violations, targets.of('broker', 'new'), evidenceFolder);
    let loss!: Awaited<ReturnType<typeof countLoss>>;
    // The script accounts for the messages itself, because a loss is its result, and no failure.
    await run({ ...setup, audit, auditSafety: undefined }, async (trial) => {
      await disconnectMaster(trial, hasOwnTimeouts, onProgress);
      onProgress?.('reconnecting the old master, and counting the messages');
      loss = await countLoss(trial, explain);
      return loss.violations.length === 0 || loss.knownIssues.length > 0;
    });
    return { ...subject, ...loss };
  } catch (thrown) {
    if (isLabBug(thrown)) throw thrown;
    return { ...subject, lost: null, reason: errorText(thrown).split('\n')[0]! };
  }
}

/**
 * Disconnects the master while producers keep sending, and waits until another replica is master.
 * @param hasOwnTimeouts if true, the pinned producer keeps its old route for as long as Apache's clients do
 */
async function disconnectMaster(trial: Trial, hasOwnTimeouts: boolean, onProgress: DisconnectionOptions['onProgress']) {
  const meter = trial.with(OutageMeter);
  const producer = trial.with(PinnedProducer);
  await awaitGroupOnline(trial);
  await meter.startTraffic();
  const master = await trial.master();
  await producer.pinTo(master);
  await trial.cluster.hit(master, 'disconnected');
  onProgress?.('waiting for an election, while a producer keeps sending to the disconnected master');
  try {
    await until(
      'another replica is master',
      () => trial.master(),
      (now) => now !== master,
      trial.within('switch'),
    );
    await meter.measure();
    await (hasOwnTimeouts ? producer.stopAfterRouteRefresh() : producer.stop());
  } finally {
    // Wait out the fault only after the pinned producer has stopped. The wait can take minutes, in which that producer
    // would lose more messages than a real client does.
    await trial.with(TimelineCheck).outlastFaults();
    // Record the timeline's violations without throwing: the rehearsal's verdict reads them from the history, and
    // ending the trial at a violation would hide a message loss.
    trial.with(TimelineCheck).timeline();
  }
}

async function countLoss(trial: Trial, explain: (violations: readonly Violation[]) => string[]) {
  await healEverything(trial).finally(() => trial.with(TimelineCheck).timeline());
  const ledger = trial.with(LedgerCheck);
  await trial.traffic.stopProducing();
  // Check what the master serves before checking deliveries, because the consumer would wait for lost messages until
  // its deadline.
  const served = await ledger.checkServed(lossAllowedBySettings);
  const { lost, violations, overload } = served.violations.length > 0 ? served : await ledger.checkDelivered();
  if (overload !== undefined) throw overload;
  const allLost = lost.length > 0 ? lost : served.lost;
  return {
    acknowledged: trial.traffic.ledger.tally.count('SEND_OK'),
    lost: allLost.length,
    losses: lossPeriodsOf(allLost),
    knownIssues: explain(violations),
    violations: violations.map(({ check, text }) => ({ check, text })),
    stoppedMs: trial.with(OutageMeter).resumedAfterMs,
  };
}

export function lossPeriodsOf(lost: readonly Pick<SendAttempt, 'producer' | 'sentMs' | 'answeredMs'>[]): LossPeriod[] {
  const byKind = Map.groupBy(lost, ({ producer }) => (producer.startsWith('pinned') ? 'stale route' : 'current route'));
  return [...byKind].map(([producer, sends]) => ({
    producer,
    lost: sends.length,
    ms: Math.max(...sends.map(({ answeredMs }) => answeredMs)) - Math.min(...sends.map(({ sentMs }) => sentMs)),
  }));
}

/**
 * Returns the ids of the known issues that explain all of the violations, or an empty list. An issue explains a lost
 * message only if the brokers' logs show that issue's mechanism.
 */
function issuesExplaining(violations: readonly Violation[], brokers: Target, evidenceFolder: string): string[] {
  const release = inheritedRelease(brokers);
  if (violations.length === 0 || release == null) return [];
  const candidates = knownIssues().filter(
    (issue) => issue.role === 'broker' && releaseMayHaveIssue(release, issue) && !brokers.patches?.includes(issue.id),
  );
  const failed = [{ text: '', details: violationFailure(violations) }];
  const [credit] = attributeFailuresToIssues({ failed }, candidates, readProcessEvidence(evidenceFolder));
  return credit!.isComplete ? [...credit!.issues] : [];
}
