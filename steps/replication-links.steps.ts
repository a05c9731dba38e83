import { When } from '@cucumber/cucumber';
import { networkCut, Partition } from '../tools/lab/actions/faults/partition.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { ofSlaves } from './support/after.ts';
import { declares, faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'replication to {who} is cut',
  traits(
    () => faultOn('network', 'replication cut'),
    declares({
      gives: [networkCut],
      modes: ['elected', 'fixed'],
      instead: 'a slave has stalled replication connections',
    }),
    ofSlaves,
  ),
  async function (this: SwitchlabWorld, who: string) {
    const master = await this.trial.master();
    for (const slave of await serversOf(this.trial, who))
      await this.trial.with(Partition).cutReplication(master, slave);
  },
);
