import { Then, When } from '@cucumber/cucumber';
import { ArmedFaults, armFailpointStep, startWithArmedFailpoint } from '../tools/lab/actions/faults/failpoints.ts';
import { injectFaultIntoAll, injectFaultFor } from '../tools/lab/actions/faults/faults.ts';
import { probeHaPort } from '../tools/lab/actions/protocol/health-check.ts';
import {
  UnreplicatedWrites,
  appendHalfMessage,
  unreplicatedWritesStep,
} from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { killMasterRepeatedly } from '../tools/lab/actions/master-changes.ts';
import {
  killBeforeRegistrationStage,
  type RegistrationStage,
  startReplicasTogether,
} from '../tools/lab/actions/faults/registration.ts';
import { recoverServers, restartServers, type RecoveryVariant } from '../tools/lab/actions/faults/recovery.ts';
import { ControllerRecordCheck } from '../tools/lab/assertions/controllers/controller-record.ts';
import {
  assertState,
  assertStateStays,
  lastingStateTraits,
  stateTraits,
} from '../tools/lab/assertions/assert-state.ts';
import {
  awaitOnlyInSync,
  assertSetUnchanged,
  assertSetStaysTheSame,
} from '../tools/lab/assertions/roles/sync-state-set.ts';
import { assertMasterCoversLogEnd } from '../tools/lab/assertions/replication/log-files.ts';
import { type FaultName, faults } from '../tools/lab/faults/faults.ts';
import { mergeTraits, prerequisites, type StepTraits, subjectKindSets } from '../tools/lab/settings/step-traits.ts';
import { resolveOneServer, resolveServers } from '../tools/lab/trial/who.ts';
import {
  after,
  afterDisturbance,
  afterLostMaster,
  inControllerMode,
  appliesToOneReplica,
  appliesToReplicas,
  appliesToSlaves,
  needsFailoverMode,
} from './support/after.ts';
import { declares, traitsOfFaultOnServers, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

function faultTraits(fault: FaultName, ...whos: readonly string[]): StepTraits {
  const { role, what, whyOnlyOwn } = faults[fault];
  const injected = traitsOfFaultOnServers(fault, ...whos);
  const gives = injected.gives!.includes(prerequisites.lostMaster) ? [`the master ${what}`] : [];
  return mergeTraits(injected, { gives, subjects: role && subjectKindSets[role], whyOnlyOwn });
}

const namedFault = (who: string, fault: FaultName) => faultTraits(fault, who);
const killingFaultsOption = declares({
  kills: '{who}, with "is killed" or "loses power", and at the end of a read-only disk',
});

function recoveryTraits(who: string, way: RecoveryVariant, fault = way.change?.name): StepTraits {
  return mergeTraits(
    fault === undefined ? { gives: [prerequisites.disturbance] } : traitsOfFaultOnServers(fault, who),
    // For "the old master", the step waits until that replica has rejoined its group, which requires a running
    // NameServer and controller.
    who === 'the old master' ? { asks: ['namesrv', 'controller'] } : {},
    way.traits ?? {},
  );
}

When(
  '{who} {fault}',
  traits(namedFault, killingFaultsOption),
  async function (this: SwitchlabWorld, who: string, fault: FaultName) {
    await injectFaultIntoAll(this.trial, [who], fault);
  },
);

When(
  '{who} and {who} {fault} together{period}',
  traits((first: string, second: string, fault: FaultName) => faultTraits(fault, first, second), killingFaultsOption),
  async function (this: SwitchlabWorld, first: string, second: string, fault: FaultName, durationMs: number | null) {
    if (durationMs === null) await injectFaultIntoAll(this.trial, [first, second], fault);
    else await injectFaultFor(this.trial, [first, second], fault, durationMs);
  },
);

When(
  '{who} {fault} for {int} ms',
  traits(namedFault, killingFaultsOption),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number) {
    await injectFaultFor(this.trial, [who], fault, durationMs);
  },
);

When(
  '{who} start(s) and {failpoint}{period}',
  traits(namedFault, killingFaultsOption),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number | null) {
    await startWithArmedFailpoint(this.trial, await resolveServers(this.trial, who), fault, durationMs);
  },
);

When(
  'from now on {who} {failpoint}',
  traits(namedFault, declares({ gives: [armFailpointStep] }), killingFaultsOption),
  async function (this: SwitchlabWorld, who: string, fault: FaultName) {
    this.trial.with(ArmedFaults).arm(await resolveServers(this.trial, who), fault);
  },
);

When('that failpoint is reached', after(armFailpointStep), async function (this: SwitchlabWorld) {
  await this.trial.with(ArmedFaults).awaitLast();
});

When(
  '{who} is killed before {moment}',
  traits(
    (who: string) => traitsOfFaultOnServers('killed while it registers', who),
    declares({ kills: '{who}' }),
    inControllerMode,
    appliesToOneReplica,
  ),
  async function (this: SwitchlabWorld, who: string, moment: RegistrationStage) {
    const server = await resolveOneServer(this.trial, who);
    await killBeforeRegistrationStage(this.trial, server, moment);
  },
);

When(
  '{who} is killed right after it truncated its log',
  traits(
    (who: string) => traitsOfFaultOnServers('killed after a truncation', who),
    declares({ kills: '{who}' }),
    inControllerMode,
    appliesToOneReplica,
    after(unreplicatedWritesStep),
  ),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await this.trial.with(UnreplicatedWrites).killAfterTruncation(server);
  },
);

When(
  '{who} come(s) back{way}',
  traits(
    (who: string, way: RecoveryVariant) => recoveryTraits(who, way),
    declares({ kills: '{who}, if it runs and {way} changes its files or its address' }),
  ),
  async function (this: SwitchlabWorld, who: string, way: RecoveryVariant) {
    await recoverServers(this.trial, who, way);
  },
);

When(
  '{who} restart(s){way}',
  traits(
    (who: string, way: RecoveryVariant) => recoveryTraits(who, way, way.change?.name ?? 'restart'),
    declares({ kills: '{who}. For a clean restart, write "is terminated" and then "comes back"' }),
  ),
  async function (this: SwitchlabWorld, who: string, way: RecoveryVariant) {
    await restartServers(this.trial, who, way);
  },
);

When(
  '{who} start(s)',
  declares({ gives: [prerequisites.disturbance] }),
  async function (this: SwitchlabWorld, who: string) {
    await this.trial.with(ControllerRecordCheck).rememberBeforeFault();
    await recoverServers(this.trial, who, {});
  },
);

When(
  '{who} start together',
  declares({ gives: [prerequisites.disturbance] }),
  async function (this: SwitchlabWorld, who: string) {
    await startReplicasTogether(this.trial, await resolveServers(this.trial, who));
  },
);

When(
  '{int} masters are killed one after the other, and each comes back',
  traits(
    () => traitsOfFaultOnRole('master', 'killed in turn'),
    declares({ kills: 'the master', awaits: 'failover', least: { broker: 2 } }),
    needsFailoverMode,
  ),
  async function (this: SwitchlabWorld, times: number) {
    await killMasterRepeatedly(this.trial, times);
  },
);

When(
  'each replica in turn is killed as master and comes back',
  traits(
    () => traitsOfFaultOnRole('master', 'killed in turn'),
    declares({ kills: 'the master', awaits: 'failover', least: { broker: 2 } }),
    needsFailoverMode,
  ),
  async function (this: SwitchlabWorld) {
    await killMasterRepeatedly(this.trial, this.trial.electable.length);
  },
);

When(
  'the last message in its log is only half written',
  declares({ modes: ['elected', 'fixed'] }, afterLostMaster),
  function (this: SwitchlabWorld) {
    appendHalfMessage(this.trial, this.trial.faults.lostMaster.server);
  },
);

When(
  'the master writes {int} KiB',
  declares(
    { gives: [unreplicatedWritesStep], instead: 'the scenario waits until 100 more messages are acknowledged' },
    inControllerMode,
  ),
  async function (this: SwitchlabWorld, size: number) {
    await this.trial.with(UnreplicatedWrites).grow(size * 1024);
  },
);

When(
  "{int} connections to the master's HA port open and close without a handshake",
  declares({ modes: ['elected', 'fixed'] }),
  async function (this: SwitchlabWorld, times: number) {
    await probeHaPort(this.trial, times);
  },
);

Then('{who} {state}', traits(stateTraits), async function (this: SwitchlabWorld, who: string, state: string) {
  await assertState(this.trial, who, state);
});

Then(
  '{who} {state}, and that stays true{period}',
  traits(lastingStateTraits),
  async function (this: SwitchlabWorld, who: string, state: string, durationMs: number | null) {
    await assertStateStays(this.trial, who, state, durationMs);
  },
);

Then(
  'only {who} is in the SyncStateSet',
  declares({ asks: ['controller'] }, inControllerMode, appliesToReplicas),
  async function (this: SwitchlabWorld, who: string) {
    await awaitOnlyInSync(this.trial, await resolveServers(this.trial, who));
  },
);

Then(
  'the SyncStateSet stays the same{period}',
  declares({ asks: ['controller'] }, inControllerMode),
  async function (this: SwitchlabWorld, durationMs: number | null) {
    await assertSetStaysTheSame(this.trial, durationMs);
  },
);

Then(
  'no replica left the SyncStateSet meanwhile',
  declares({ asks: ['controller'] }, inControllerMode, afterDisturbance),
  async function (this: SwitchlabWorld) {
    await assertSetUnchanged(this.trial);
  },
);

Then(
  'the master still has the messages that {who} lacks',
  appliesToSlaves,
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await assertMasterCoversLogEnd(this.trial, server);
  },
);
