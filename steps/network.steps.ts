import { When } from '@cucumber/cucumber';
import { joinWithLostResponse } from '../tools/lab/actions/faults/lost-response.ts';
import {
  freezeLinksBriefly,
  networkCut,
  Partition,
  type PartitionShape,
} from '../tools/lab/actions/faults/partition.ts';
import { kindOfServers, serverOf } from '../tools/lab/trial/who.ts';
import { afterFault, inControllerMode, ofSlaves, withControllers } from './support/after.ts';
import { declares, faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const cutsNetwork = declares({ gives: [networkCut] });

When(
  'the network from {who} to {who} is cut',
  traits(
    (from: string, to: string) => faultOn('network', `cut from ${kindOfServers(from)} to ${kindOfServers(to)}`),
    cutsNetwork,
  ),
  async function (this: SwitchlabWorld, from: string, to: string) {
    await this.trial.with(Partition).cut(from, to);
  },
);

When(
  'controllers and brokers {shape}',
  traits((shape: PartitionShape) => faultOn('network', shape), cutsNetwork, withControllers),
  async function (this: SwitchlabWorld, shape: PartitionShape) {
    await this.trial.with(Partition).form(shape);
  },
);

When(
  'the network is restored',
  declares({ needs: [networkCut], instead: 'they come back' }),
  async function (this: SwitchlabWorld) {
    await this.trial.with(Partition).heal();
  },
);

When(
  'the network to the {peer} is cut for a moment',
  traits((peer: 'namesrv' | 'controller') => faultOn('network', `cut briefly to ${peer}`)),
  async function (this: SwitchlabWorld, peer: 'namesrv' | 'controller') {
    await freezeLinksBriefly(this.trial, peer);
  },
);

When(
  '{who} comes back while the master receives nothing from the controllers',
  traits(() => faultOn('master', 'no-answers'), afterFault, inControllerMode, ofSlaves),
  async function (this: SwitchlabWorld, who: string) {
    const slave = await serverOf(this.trial, who);
    await joinWithLostResponse(this.trial, slave);
  },
);
