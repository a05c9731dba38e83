// The servers of a rehearsal connect to each other directly, and a lost message would spoil the check of the rollback.
// A master is therefore disconnected in a separate lab cluster, with the releases and settings of the upgraded one.

import { mkdirSync } from 'node:fs';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { type Settings, isOn } from '../../../base/input/settings-file.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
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
import { Trial } from '../../../lab/trial/trial.ts';
import { upgradeTargets } from '../../../lab/upgrade/scenarios/cluster-site.ts';
import { type Site, type SiteMember, isRunning, roleModeOf } from '../../../lab/upgrade/site.ts';
import { scenarioCopy } from '../../../lab/user-cluster/scenario-copy.ts';
import { withOwnTimeouts } from '../../../lab/user-cluster/own-timeouts.ts';
import { confFileOf } from '../site/conf-file-of.ts';
import { GroupCheck, watchedGroup } from '../../../lab/assertions/group/group-check.ts';
import { compareReplicas } from '../../../lab/assertions/replication/replica-comparison.ts';
import { realHost } from '../../../lab/host/real/real-host.ts';
import { bySettings } from '../../../lab/assertions/messages/message-evidence.ts';
import { readProcesses } from '../../../lab/audit/process-files.ts';
import { creditFailures } from '../../../lab/judge/credit/credit.ts';
import { violationFailure } from '../../../lab/run/violations.ts';
import { type Target, inheritedRelease } from '../../../lab/targets/target.ts';
import { knownIssues, releaseMayHaveIssue } from '../../../model/known-issues/known-issue.ts';

/** The result of disconnecting a master. These fields appear in the JSON output. */
export type Disconnection = {
  /** Groups with the same settings share one trial. */
  readonly groups: readonly string[];
  /** Whether their settings before the upgrade allowed no message loss. */
  readonly wasSynchronous: boolean;
  /** The checks that failed. A loss that the final settings allow is not among them. */
  readonly violations?: readonly Pick<Violation, 'check' | 'text'>[];
} & (
  | {
      readonly acknowledged: number;
      readonly lost: number;
      /** How long writes stopped. Null: until the old master was back. */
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
  /** A producer with a stale route keeps sending to the old master after the election. */
  readonly producer: 'stale route' | 'current route';
  readonly lost: number;
  readonly ms: number;
}

export interface DisconnectionCase extends Pick<Disconnection, 'groups' | 'wasSynchronous'> {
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
 * Describes the running groups whose master the controllers can replace. Call it before the rollback.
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
    // The rollback changes the targets of the site's processes.
    const byRole = new Map(Object.entries(servers).map(([role, { prepared }]) => [role, prepared.target]));
    const targets: Targets = { ...upgradeTargets(site.from, site.to), of: (role) => byRole.get(role)! };
    return { groups: same.map(({ group }) => group), wasSynchronous, topology, targets };
  });
}

const canBeElected = (config: Settings) => roleModeOf(config) === 'elected' && !isOn(config.asyncLearner);

function labSettingsOf({ prepared: { target, config } }: SiteMember, role: SiteMember['role']): Settings {
  const { brokerPermission: _, brokerId: _id, ...portable } = config;
  return scenarioCopy(confFileOf(role, target, portable), role);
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
): Promise<Disconnection> {
  const hasOwnTimeouts = name === 'documented';
  const profile = hasOwnTimeouts ? withOwnTimeouts(readProfile(name), topology) : readProfile(name);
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
    const trial = stack.use(await Trial.start(options));
    const explain = (violations: readonly Violation[]) =>
      issuesExplaining(violations, targets.of('broker', 'new'), evidenceFolder);
    await disconnectMaster(trial, hasOwnTimeouts, onProgress);
    onProgress?.('reconnecting the old master, and counting the messages');
    return { ...subject, ...(await countLoss(trial, explain)) };
  } catch (thrown) {
    if (isLabBug(thrown)) throw thrown;
    return { ...subject, lost: null, reason: errorText(thrown).split('\n')[0]! };
  }
}

/** @param hasOwnTimeouts the producer keeps its old route for as long as Apache's clients do */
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
    // This wait can take minutes, in which a running producer would lose more than a real client does.
    await trial.with(GroupCheck).outlastFaults();
    // The rehearsal's verdict takes the timeline's violations from the history. Ending the trial at one would hide a
    // loss.
    trial.with(GroupCheck).timeline();
  }
}

async function countLoss(trial: Trial, explain: (violations: readonly Violation[]) => string[]) {
  await healEverything(trial).finally(() => trial.with(GroupCheck).timeline());
  const ledger = trial.with(LedgerCheck);
  await trial.traffic.stopProducing();
  // The master is read first, because the consumer would wait for lost messages until its deadline.
  const served = await ledger.checkServed(bySettings);
  const { lost, violations, overload } = served.violations.length > 0 ? served : await ledger.checkDelivered();
  if (overload !== undefined) throw overload;
  const issues = explain(violations);
  if (violations.length === 0 || issues.length > 0) await compareReplicas(watchedGroup(trial), 'master disconnected');
  const allLost = lost.length > 0 ? lost : served.lost;
  return {
    acknowledged: trial.traffic.ledger.tally.count('SEND_OK'),
    lost: allLost.length,
    losses: lossPeriodsOf(allLost),
    knownIssues: issues,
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

/** Each lost message must fit the mechanism of an issue, as the brokers' logs show it. */
function issuesExplaining(violations: readonly Violation[], brokers: Target, evidenceFolder: string): string[] {
  const release = inheritedRelease(brokers);
  if (violations.length === 0 || release == null) return [];
  const candidates = knownIssues().filter(
    (issue) => issue.role === 'broker' && releaseMayHaveIssue(release, issue) && !brokers.patches?.includes(issue.id),
  );
  const failed = [{ texts: [], details: violationFailure(violations) }];
  const [credit] = creditFailures({ failed }, candidates, readProcesses(evidenceFolder));
  return credit!.isComplete ? [...credit!.issues] : [];
}
