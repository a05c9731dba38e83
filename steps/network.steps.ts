import { When } from '@cucumber/cucumber';
import { joinWithLostResponse } from '../tools/lab/actions/faults/lost-response.ts';
import { freezeLinksBriefly, Partition, type PartitionShape } from '../tools/lab/actions/faults/partition.ts';
import { kindOfServers, serversOf } from '../tools/lab/trial/who.ts';
import { after, afterFault } from './support/after.ts';
import { faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'the network from {who} to {who} is cut',
  traits((from: string, to: string) => faultOn('network', `cut from ${kindOfServers(from)} to ${kindOfServers(to)}`)),
  async function (this: SwitchlabWorld, from: string, to: string) {
    await this.trial.with(Partition).cut(from, to);
  },
);

When(
  'controllers and brokers {shape}',
  traits((shape: PartitionShape) => faultOn('network', shape)),
  async function (this: SwitchlabWorld, shape: PartitionShape) {
    await this.trial.with(Partition).form(shape);
  },
);

When('the network is restored', after('the network … is cut'), async function (this: SwitchlabWorld) {
  await this.trial.with(Partition).heal();
});

When(
  'the network to the {peer} is cut for a moment',
  traits((peer: 'namesrv' | 'controller') => faultOn('network', `cut briefly to ${peer}`)),
  async function (this: SwitchlabWorld, peer: 'namesrv' | 'controller') {
    await freezeLinksBriefly(this.trial, peer);
  },
);

When(
  '{who} comes back while the master receives nothing from the controllers',
  traits(() => faultOn('master', 'no-answers'), afterFault),
  async function (this: SwitchlabWorld, who: string) {
    const [slave] = await serversOf(this.trial, who);
    await joinWithLostResponse(this.trial, slave!);
  },
);
