import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { Replica, ReplicaSandbox, until } from './replica.fixture.ts';
import type { AutoSwitchHaService, HaOptions, SyncStateSet } from './types.ts';

export type AutoSwitchReplica = Replica<AutoSwitchHaService>;

/**
 * A fake controller for one broker group. It accepts any SyncStateSet change with a current epoch, and elects masters
 * on demand.
 */
export class FakeGroupController {
  set: SyncStateSet = { members: new Set(), epoch: 0 };
  masterEpoch = 0;
  agrees = true;

  serve(broker: AutoSwitchReplica): void {
    broker.ha.proposeThrough(async (members, agreed) => {
      if (!this.agrees || agreed.epoch !== this.set.epoch) return 'REFUSED';
      this.set = { members, epoch: this.set.epoch + 1 };
      return this.set;
    });
  }

  async elect(master: AutoSwitchReplica, slaves: readonly AutoSwitchReplica[]): Promise<void> {
    this.masterEpoch++;
    this.set = { members: new Set([master.id]), epoch: this.set.epoch + 1 };
    assert.ok(await master.ha.changeToMaster(master.id, this.masterEpoch, this.set));
    for (const slave of slaves) await this.follow(slave, master, master.address);
  }

  async follow(slave: AutoSwitchReplica, master: AutoSwitchReplica, address: string): Promise<void> {
    assert.ok(await slave.ha.changeToSlave(slave.id, this.masterEpoch, master.id));
    slave.ha.setMasterHaAddress(address);
  }
}

export async function startReplicaGroup(t: TestContext, size: number, overrides: Partial<HaOptions> = {}) {
  const stage = new ReplicaSandbox(t);
  const controller = new FakeGroupController();
  const brokers: AutoSwitchReplica[] = [];
  for (let id = 1; id <= size; id++) {
    const broker = await Replica.autoSwitch(stage, id, overrides);
    controller.serve(broker);
    brokers.push(broker);
  }
  return { stage, controller, brokers };
}

export function epochsOf(broker: AutoSwitchReplica): string {
  return broker.ha.epochs.map(({ epoch, startOffset }) => `${epoch}-${startOffset}`).join(' ');
}

export async function waitUntilInSync(master: AutoSwitchReplica, count: number): Promise<void> {
  await until(
    () => master.ha.syncStateSet.members.size === count && master.ha.allAckOffset === master.store.maxPhyOffset,
    () => [[...master.ha.syncStateSet.members], master.ha.allAckOffset, master.store.maxPhyOffset, master.ha.replicas],
  );
}
