import type { Disk } from '../../base/disk.ts';
import { SimulatedDisk } from '../disk.ts';
import type { SimulatedProcess } from '../virtual-time.ts';
import type { DLedgerDisk } from '../../dledger/disk.ts';
import { openDLedgerFolder } from '../../dledger/folder-disk.ts';
import type { ControllerSimulationContext } from './world.ts';

const folder = '/controller/dledger';

/** The simulated disk of one controller, holding its log in the real file format. It persists across restarts. */
export class ControllerDisk {
  readonly #world: ControllerSimulationContext;
  readonly #machine: SimulatedDisk;

  constructor(world: ControllerSimulationContext) {
    const { time, random, defect } = world;
    this.#world = world;
    this.#machine = new SimulatedDisk(time, random, true, defect.disk);
  }

  /**
   * Returns this disk as seen by one controller process.
   * @param onFlush called when a flush starts, which is the most dangerous moment for a crash
   */
  openedBy(process: SimulatedProcess, onFlush: () => void): DLedgerDisk {
    const store = openDLedgerFolder(folder, withFlushes(this.#machine.openedBy(process), onFlush));
    if (this.#world.defect.disk?.forgetsVote !== true) return store;
    return { ...store, readText: (name) => store.readText(name)?.replace(/^voteLeader=.*$/m, 'voteLeader=') ?? null };
  }

  crash(power: 'KEPT' | 'LOST'): void {
    const { count } = this.#world;
    count(power === 'LOST' ? 'powerCrashes' : 'processCrashes');
    const before = this.#log();
    this.#machine.crash(power);
    if (this.#log() !== before) count('tornTails');
  }

  #log(): string {
    const disk = this.#machine.openedBy({ alive: false, frozenUntilMs: 0 });
    const names = disk.list(`${folder}/data`).map(({ name }) => name);
    return names
      .sort()
      .map((name) => disk.readText(`${folder}/data/${name}`))
      .join('');
  }
}

function withFlushes(disk: Disk, onFlush: () => void): Disk {
  return {
    ...disk,
    open(path, mode) {
      const file = disk.open(path, mode);
      return {
        ...file,
        datasync(done) {
          file.datasync(done);
          onFlush();
        },
      };
    },
  };
}
