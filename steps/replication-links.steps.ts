import { When } from '@cucumber/cucumber';
import { Partition } from '../tools/lab/actions/faults/partition.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'replication to {who} is cut',
  traits(() => faultOn('network', 'replication cut')),
  async function (this: SwitchlabWorld, who: string) {
    const master = await this.trial.master();
    for (const slave of await serversOf(this.trial, who))
      await this.trial.with(Partition).cutReplication(master, slave);
  },
);
