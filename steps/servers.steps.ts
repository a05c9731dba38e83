import { Then, When } from '@cucumber/cucumber';
import { ArmedFaults, startIntoFailpoint } from '../tools/lab/actions/faults/failpoints.ts';
import { injectFaultIntoAll, injectFaultFor } from '../tools/lab/actions/faults/faults.ts';
import { probeHaPort } from '../tools/lab/actions/protocol/health-check.ts';
import { UnreplicatedWrites, tearLog } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { killInTurn } from '../tools/lab/actions/master-changes.ts';
import { killBefore, type RegistrationMoment, startTogether } from '../tools/lab/actions/faults/registration.ts';
import { recoverServers, restartServers, type RecoveryVariant } from '../tools/lab/actions/faults/recovery.ts';
import { ControllerRecord } from '../tools/lab/assertions/controllers/controller-record.ts';
import { assertState } from '../tools/lab/assertions/states.ts';
import {
  awaitOnlyInSync,
  assertSetUnchanged,
  assertSetStaysTheSame,
} from '../tools/lab/assertions/roles/sync-state-set.ts';
import { assertMasterCoversLogEnd } from '../tools/lab/assertions/replication/log-files.ts';
import type { FaultName } from '../tools/lab/faults/faults.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after, afterFault, afterLostMaster, afterTraffic } from './support/after.ts';
import { faultOf, faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const namedFault = (who: string, fault: FaultName) => faultOf(fault, who);

When('{who} {fault}', traits(namedFault), async function (this: SwitchlabWorld, who: string, fault: FaultName) {
  await injectFaultIntoAll(this.trial, [who], fault);
});

When(
  '{who} and {who} {fault} together{period}',
  traits((one: string, other: string, fault: FaultName) => faultOf(fault, one, other)),
  async function (this: SwitchlabWorld, one: string, other: string, fault: FaultName, durationMs: number | null) {
    if (durationMs === null) await injectFaultIntoAll(this.trial, [one, other], fault);
    else await injectFaultFor(this.trial, [one, other], fault, durationMs);
  },
);

When(
  '{who} {fault} for {int} ms',
  traits(namedFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number) {
    await injectFaultFor(this.trial, [who], fault, durationMs);
  },
);

When(
  '{who} start(s) and {failpoint}{period}',
  traits(namedFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName, durationMs: number | null) {
    await startIntoFailpoint(this.trial, await serversOf(this.trial, who), fault, durationMs);
  },
);

When(
  'from now on {who} {failpoint}',
  traits(namedFault),
  async function (this: SwitchlabWorld, who: string, fault: FaultName) {
    this.trial.with(ArmedFaults).arm(await serversOf(this.trial, who), fault);
  },
);

When('that failpoint is reached', after('from now on …'), async function (this: SwitchlabWorld) {
  await this.trial.with(ArmedFaults).awaitLast();
});

When(
  '{who} is killed before {moment}',
  traits((who: string) => faultOf('killed while it registers', who)),
  async function (this: SwitchlabWorld, who: string, moment: RegistrationMoment) {
    const [server] = await serversOf(this.trial, who);
    await killBefore(this.trial, server!, moment);
  },
);

When(
  '{who} is killed right after it truncated its log',
  traits((who: string) => faultOf('killed after a truncation', who)),
  async function (this: SwitchlabWorld, who: string) {
    const [server] = await serversOf(this.trial, who);
    await this.trial.with(UnreplicatedWrites).killAfterTruncation(server!);
  },
);

When(
  '{who} come(s) back{way}',
  traits((who: string, { change }: RecoveryVariant) => (change === undefined ? {} : faultOf(change.name, who))),
  async function (this: SwitchlabWorld, who: string, way: RecoveryVariant) {
    await recoverServers(this.trial, who, way);
  },
);

When(
  '{who} restart(s){way}',
  traits((who: string, { change }: RecoveryVariant) => faultOf(change?.name ?? 'restart', who)),
  async function (this: SwitchlabWorld, who: string, way: RecoveryVariant) {
    await restartServers(this.trial, who, way);
  },
);

When('{who} start(s)', async function (this: SwitchlabWorld, who: string) {
  await this.trial.with(ControllerRecord).rememberBeforeFault();
  await recoverServers(this.trial, who, {});
});

When('{who} start together', async function (this: SwitchlabWorld, who: string) {
  await startTogether(this.trial, await serversOf(this.trial, who));
});

When(
  '{int} masters are killed one after the other, and each comes back',
  traits(() => faultOn('master', 'killed in turn')),
  async function (this: SwitchlabWorld, times: number) {
    await killInTurn(this.trial, times);
  },
);

When(
  'each replica in turn is killed as master and comes back',
  traits(() => faultOn('master', 'killed in turn')),
  async function (this: SwitchlabWorld) {
    await killInTurn(this.trial, this.trial.electable.length);
  },
);

When('the last message in its log is only half written', afterLostMaster, function (this: SwitchlabWorld) {
  tearLog(this.trial, this.trial.faults.lostMaster.server);
});

When('the master writes {int} KiB', afterTraffic, async function (this: SwitchlabWorld, size: number) {
  await this.trial.with(UnreplicatedWrites).grow(size * 1024);
});

When(
  "{int} connections to the master's HA port open and close without a handshake",
  async function (this: SwitchlabWorld, times: number) {
    await probeHaPort(this.trial, times);
  },
);

Then('{who} {state}', async function (this: SwitchlabWorld, who: string, state: string) {
  await assertState(this.trial, who, state);
});

Then('only {who} is in the SyncStateSet', async function (this: SwitchlabWorld, who: string) {
  await awaitOnlyInSync(this.trial.requireControllerMode(), await serversOf(this.trial, who));
});

Then('the SyncStateSet stays the same{period}', async function (this: SwitchlabWorld, durationMs: number | null) {
  await assertSetStaysTheSame(this.trial.requireControllerMode(), durationMs);
});

Then('no replica left the SyncStateSet meanwhile', afterFault, async function (this: SwitchlabWorld) {
  await assertSetUnchanged(this.trial.requireControllerMode());
});

Then(
  'the master still has the messages that {who} lacks',
  afterFault,
  async function (this: SwitchlabWorld, who: string) {
    const [server] = await serversOf(this.trial, who);
    await assertMasterCoversLogEnd(this.trial, server!);
  },
);
