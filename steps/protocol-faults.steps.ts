import { Then, When } from '@cucumber/cucumber';
import { LateProposal } from '../tools/lab/actions/faults/late-proposal.ts';
import { awaitWritesOrNoMaster } from '../tools/lab/actions/faults/optional-master.ts';
import { assertDeliversFrom } from '../tools/lab/assertions/replication/resumed-consumer.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after, inControllerMode, ofReplicas, whileProducing } from './support/after.ts';
import { allOf, declares, faultOf, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const lateProposal = 'the connection that carries the next proposal of the master will be late';

When(
  'the connection that carries the next proposal of {who} will be late',
  traits(
    (who: string) => faultOf('late-connection', who),
    declares({ gives: [lateProposal] }),
    inControllerMode,
    ofReplicas,
  ),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await serversOf(this.trial, who)) await this.trial.with(LateProposal).arm(server);
  },
);

When(
  '{who} is killed while that proposal is under way',
  traits((who: string) => faultOf('killed', who), declares({ kills: '{who}' }), ofReplicas, after(lateProposal)),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await serversOf(this.trial, who)) await this.trial.with(LateProposal).killSender(server);
  },
);

When('the late connection is delivered', after(lateProposal), async function (this: SwitchlabWorld) {
  await this.trial.with(LateProposal).deliver();
});

When(
  '{who} writes {int} KiB, or declines to lead',
  allOf(inControllerMode, ofReplicas, whileProducing),
  async function (this: SwitchlabWorld, who: string, size: number) {
    for (const server of await serversOf(this.trial, who)) await awaitWritesOrNoMaster(this.trial, server, size * 1024);
  },
);

Then(
  'a consumer that continues at offset {int} gets {int} direct messages',
  after('the master is sent 1 direct message'),
  async function (this: SwitchlabWorld, queueOffset: number, count: number) {
    await assertDeliversFrom(this.trial, queueOffset, count);
  },
);
