import { Then, When } from '@cucumber/cucumber';
import { DelayedSyncStateProposal } from '../tools/lab/actions/faults/late-proposal.ts';
import { awaitWritesOrNoMaster } from '../tools/lab/actions/faults/optional-master.ts';
import { assertDeliversFrom } from '../tools/lab/assertions/replication/resumed-consumer.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import { after, inControllerMode, appliesToReplicas, whileProducing } from './support/after.ts';
import { allOf, declares, traitsOfFaultOnServers, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const lateProposal = 'the connection that carries the next proposal of the master will be late';

When(
  'the connection that carries the next proposal of {who} will be late',
  traits(
    (who: string) => traitsOfFaultOnServers('late-connection', who),
    declares({ gives: [lateProposal] }),
    inControllerMode,
    appliesToReplicas,
  ),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveServers(this.trial, who))
      await this.trial.with(DelayedSyncStateProposal).arm(server);
  },
);

When(
  '{who} is killed while that proposal is under way',
  traits(
    (who: string) => traitsOfFaultOnServers('killed', who),
    declares({ kills: '{who}' }),
    appliesToReplicas,
    after(lateProposal),
  ),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveServers(this.trial, who))
      await this.trial.with(DelayedSyncStateProposal).killSender(server);
  },
);

When('the late connection is delivered', after(lateProposal), async function (this: SwitchlabWorld) {
  await this.trial.with(DelayedSyncStateProposal).deliver();
});

When(
  '{who} writes {int} KiB, or declines to lead',
  allOf(inControllerMode, appliesToReplicas, whileProducing),
  async function (this: SwitchlabWorld, who: string, size: number) {
    for (const server of await resolveServers(this.trial, who))
      await awaitWritesOrNoMaster(this.trial, server, size * 1024);
  },
);

Then(
  'a consumer that continues at offset {int} gets {int} direct messages',
  after('the master is sent 1 direct message'),
  async function (this: SwitchlabWorld, queueOffset: number, count: number) {
    await assertDeliversFrom(this.trial, queueOffset, count);
  },
);
