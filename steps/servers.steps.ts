import { Then, When } from '@cucumber/cucumber';
import { ArmedFaults, armedFailpoint, startIntoFailpoint } from '../tools/lab/actions/faults/failpoints.ts';
import { injectFaultIntoAll, injectFaultFor } from '../tools/lab/actions/faults/faults.ts';
import { probeHaPort } from '../tools/lab/actions/protocol/health-check.ts';
import { UnreplicatedWrites, tearLog, unreplicatedWrites } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { killInTurn } from '../tools/lab/actions/master-changes.ts';
import { killBefore, type RegistrationMoment, startTogether } from '../tools/lab/actions/faults/registration.ts';
import { recoverServers, restartServers, type RecoveryVariant } from '../tools/lab/actions/faults/recovery.ts';
import { ControllerRecord } from '../tools/lab/assertions/controllers/controller-record.ts';
import { assertState, stateTraits } from '../tools/lab/assertions/assert-state.ts';
import {
  awaitOnlyInSync,
  assertSetUnchanged,
  assertSetStaysTheSame,
} from '../tools/lab/assertions/roles/sync-state-set.ts';
import { assertMasterCoversLogEnd } from '../tools/lab/assertions/replication/log-files.ts';
import { type FaultName, faults } from '../tools/lab/faults/faults.ts';
import { mergeTraits, prerequisites, type StepTraits, subjects } from '../tools/lab/settings/step-traits.ts';
import { serverOf, serversOf } from '../tools/lab/trial/who.ts';
import {
  after,
  afterDisturbance,
  afterLostMaster,
  inControllerMode,
  ofOneReplica,
  ofReplicas,
  ofSlaves,
  withFailover,
} from './support/after.ts';
import { declares, faultOf, faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

function faultTraits(fault: FaultName, ...whos: readonly string[]): StepTraits {
  const { role, what, whyOnlyOwn } = faults[fault];
  const injected = faultOf(fault, ...whos);
  const gives = injected.gives!.includes(prerequisites.lostMaster) ? [`the master ${what}`] : [];
  return mergeTraits(injected, { gives, subjects: role && subjects[role], whyOnlyOwn });
}

const namedFault = (who: string, fault: FaultName) => faultTraits(fault, who);
const killsByFault = declares({
  kills: '{who}, with "is killed" or "loses power", and at the end of a read-only disk',
});

function recoveryTraits(who: string, way: RecoveryVariant, fault = way.change?.name): StepTraits {
  return mergeTraits(
    fault === undefined ? { gives: [prerequisites.disturbance] } : faultOf(fault, who),
    // The step then waits until that replica has rejoined.
    who === 'the old master' ? { asks: ['namesrv', 'controller'] } : {},
    way.traits ?? {},
  );
}

When(
  '{who} {fault}',
  traits(namedFault, killsByFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName) {
    await injectFaultIntoAll(this.trial, [who], fault);
  },
);

When(
  '{who} and {who} {fault} together{period}',
  traits((first: string, second: string, fault: FaultName) => faultTraits(fault, first, second), killsByFault),
  async function (this: SwitchlabWorld, first: string, second: string, fault: FaultName, durationMs: number | null) {
    if (durationMs === null) await injectFaultIntoAll(this.trial, [first, second], fault);
    else await injectFaultFor(this.trial, [first, second], fault, durationMs);
  },
);

When(
  '{who} {fault} for {int} ms',
  traits(namedFault, killsByFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number) {
    await injectFaultFor(this.trial, [who], fault, durationMs);
  },
);

When(
  '{who} start(s) and {failpoint}{period}',
  traits(namedFault, killsByFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number | null) {
    await startIntoFailpoint(this.trial, await serversOf(this.trial, who), fault, durationMs);
  },
);

When(
  'from now on {who} {failpoint}',
  traits(namedFault, declares({ gives: [armedFailpoint] }), killsByFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName) {
    this.trial.with(ArmedFaults).arm(await serversOf(this.trial, who), fault);
  },
);

When('that failpoint is reached', after(armedFailpoint), async function (this: SwitchlabWorld) {
  await this.trial.with(ArmedFaults).awaitLast();
});

When(
  '{who} is killed before {moment}',
  traits(
    (who: string) => faultOf('killed while it registers', who),
    declares({ kills: '{who}' }),
    inControllerMode,
    ofOneReplica,
  ),
  async function (this: SwitchlabWorld, who: string, moment: RegistrationMoment) {
    const server = await serverOf(this.trial, who);
    await killBefore(this.trial, server, moment);
  },
);

When(
  '{who} is killed right after it truncated its log',
  traits(
    (who: string) => faultOf('killed after a truncation', who),
    declares({ kills: '{who}' }),
    inControllerMode,
    ofOneReplica,
    after(unreplicatedWrites),
  ),
  async function (this: SwitchlabWorld, who: string) {
    const server = await serverOf(this.trial, who);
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
    await this.trial.with(ControllerRecord).rememberBeforeFault();
    await recoverServers(this.trial, who, {});
  },
);

When(
  '{who} start together',
  declares({ gives: [prerequisites.disturbance] }),
  async function (this: SwitchlabWorld, who: string) {
    await startTogether(this.trial, await serversOf(this.trial, who));
  },
);

When(
  '{int} masters are killed one after the other, and each comes back',
  traits(
    () => faultOn('master', 'killed in turn'),
    declares({ kills: 'the master', awaits: 'failover', least: { broker: 2 } }),
    withFailover,
  ),
  async function (this: SwitchlabWorld, times: number) {
    await killInTurn(this.trial, times);
  },
);

When(
  'each replica in turn is killed as master and comes back',
  traits(
    () => faultOn('master', 'killed in turn'),
    declares({ kills: 'the master', awaits: 'failover', least: { broker: 2 } }),
    withFailover,
  ),
  async function (this: SwitchlabWorld) {
    await killInTurn(this.trial, this.trial.electable.length);
  },
);

When(
  'the last message in its log is only half written',
  declares({ modes: ['elected', 'fixed'] }, afterLostMaster),
  function (this: SwitchlabWorld) {
    tearLog(this.trial, this.trial.faults.lostMaster.server);
  },
);

When(
  'the master writes {int} KiB',
  declares(
    { gives: [unreplicatedWrites], instead: 'the scenario waits until 100 more messages are acknowledged' },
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
  'only {who} is in the SyncStateSet',
  declares({ asks: ['controller'] }, inControllerMode, ofReplicas),
  async function (this: SwitchlabWorld, who: string) {
    await awaitOnlyInSync(this.trial, await serversOf(this.trial, who));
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
  ofSlaves,
  async function (this: SwitchlabWorld, who: string) {
    const server = await serverOf(this.trial, who);
    await assertMasterCoversLogEnd(this.trial, server);
  },
);
