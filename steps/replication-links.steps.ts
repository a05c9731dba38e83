import { When } from '@cucumber/cucumber';
import { networkCutStep, Partition } from '../tools/lab/actions/faults/partition.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import { appliesToSlaves } from './support/after.ts';
import { declares, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'replication to {who} is cut',
  traits(
    () => traitsOfFaultOnRole('network', 'replication cut'),
    declares({
      gives: [networkCutStep],
      modes: ['elected', 'fixed'],
      instead: 'a slave has stalled replication connections',
    }),
    appliesToSlaves,
  ),
  async function (this: SwitchlabWorld, who: string) {
    const master = await this.trial.master();
    for (const slave of await resolveServers(this.trial, who))
      await this.trial.with(Partition).cutReplication(master, slave);
  },
);
