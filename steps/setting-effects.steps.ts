import { Given, Then, When } from '@cucumber/cucumber';
import { DirectMessages, type ExpectedOutcome } from '../tools/lab/actions/clients/direct-messages.ts';
import { LargeMessages } from '../tools/lab/actions/clients/large-messages.ts';
import { startWithLostConnection } from '../tools/lab/actions/faults/lost-first-connection.ts';
import { runGroupEvents, groupEventSequences } from '../tools/lab/actions/group-history.ts';
import { assertRequestPeriod } from '../tools/lab/assertions/controllers/recorded-requests.ts';
import { assertLeaveOnePeriodApart, assertLeavesAfter } from '../tools/lab/assertions/roles/removal-times.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import {
  after,
  afterFault,
  afterTraffic,
  beforeCluster,
  producesMessages,
  inControllerMode,
  appliesToReplicas,
  appliesToSlaves,
} from './support/after.ts';
import { allOf, declares, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';
import { assertEveryWriteEnds } from '../tools/lab/actions/clients/every-write.ts';

Given('brokers whose files lack {word}', beforeCluster, function (this: SwitchlabWorld, key: string) {
  this.leaveOut('broker', key);
});

Given('the requests between brokers and controllers are recorded', beforeCluster, function (this: SwitchlabWorld) {
  this.recordRequests();
});

Given(
  'the group has been through {history}',
  traits(
    (history: string) => (groupEventSequences[history]!.length === 0 ? {} : traitsOfFaultOnRole('master', history)),
    declares({ kills: 'every server for a restart, and the master for a failover' }),
    inControllerMode,
  ),
  async function (this: SwitchlabWorld, history: string) {
    await runGroupEvents(this.trial, groupEventSequences[history]!);
  },
);

When(
  '{who} starts, and loses its first connection to the master',
  traits(() => traitsOfFaultOnRole('network', 'first connection lost'), inControllerMode, appliesToSlaves),
  async function (this: SwitchlabWorld, who: string) {
    for (const broker of await resolveServers(this.trial, who)) await startWithLostConnection(this.trial, broker);
  },
);

When(
  'replication to {who} is limited to {int} KB per second',
  traits(() => traitsOfFaultOnRole('network', 'replication limited'), appliesToSlaves),
  async function (this: SwitchlabWorld, who: string, rate: number) {
    const master = await this.trial.master();
    for (const slave of await resolveServers(this.trial, who))
      await this.trial.cluster.link(slave.name, master.name).throttle(rate);
  },
);

Then(
  '{who} ask(s) the controllers for {question} every {int} ms',
  allOf(after('the requests between brokers and controllers are recorded'), inControllerMode, appliesToReplicas),
  async function (this: SwitchlabWorld, who: string, code: number, periodMs: number) {
    await assertRequestPeriod(this.trial, await resolveServers(this.trial, who), code, periodMs);
  },
);

Then(
  '{who} leave(s) the SyncStateSet {int} ms later',
  allOf(afterFault, inControllerMode, appliesToSlaves),
  async function (this: SwitchlabWorld, who: string, limitMs: number) {
    for (const slave of await resolveServers(this.trial, who)) await assertLeavesAfter(this.trial, slave, limitMs);
  },
);

const pausesSlavesInTurn = traits(
  () => traitsOfFaultOnRole('slave', 'paused in turn'),
  declares({ least: { broker: 3 } }),
  inControllerMode,
  afterTraffic,
);

Then(
  'two slaves that are paused one after the other leave the SyncStateSet {int} ms apart',
  pausesSlavesInTurn,
  async function (this: SwitchlabWorld, periodMs: number) {
    const slaves = await resolveServers(this.trial, '2 slaves');
    await assertLeaveOnePeriodApart(this.trial, slaves, periodMs);
  },
);

Then(
  'two slaves that are paused one after the other, each with a backlog beyond its socket buffers, leave the SyncStateSet {int} ms apart',
  pausesSlavesInTurn,
  async function (this: SwitchlabWorld, periodMs: number) {
    const slaves = await resolveServers(this.trial, '2 slaves');
    await assertLeaveOnePeriodApart(this.trial, slaves, periodMs, () =>
      this.trial.with(LargeMessages).fillSocketBuffers(),
    );
  },
);

const sendsDirectly = allOf(declares({ gives: ['the master is sent 1 direct message'] }), producesMessages);

Then(
  'each send of a single message or a batch {sendEnd}',
  sendsDirectly,
  async function (this: SwitchlabWorld, outcome: ExpectedOutcome['kind']) {
    const master = await this.trial.master();
    for (const kind of ['ordinary', 'batch'] as const)
      await this.trial.with(DirectMessages).awaitOutcome(master, kind, outcome);
  },
);

Then(
  'each kind of write {sendEnd}',
  sendsDirectly,
  async function (this: SwitchlabWorld, outcome: ExpectedOutcome['kind']) {
    await assertEveryWriteEnds(this.trial, outcome);
  },
);
