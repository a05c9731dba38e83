import type { Clock } from '../base/clock.ts';
import type { Disk } from '../base/disk.ts';
import { seededRandom } from '../base/random.ts';
import { type PowerAtCrash, SimulatedDisk } from './disk.ts';
import { VirtualTime } from './virtual-time.ts';

/** The disk and clock of one process run on a simulated machine. */
export interface SimulatedBoot {
  readonly disk: Disk;
  readonly clock: Clock;
}

/** One process run. It ends in a power failure, or in a plain process crash if it returns 'KEPT'. */
type Live = (life: SimulatedBoot) => Promise<PowerAtCrash | void> | PowerAtCrash | void;

const machines = 30;
const lifeMs = 120_000;

/**
 * Runs the given processes in sequence on one disk, with a crash after each. Repeats with many seeds, because unsynced
 * data can survive by chance.
 */
export async function throughPowerFailures(...lives: readonly Live[]): Promise<void> {
  for (let seed = 1; seed <= machines; seed++) {
    const random = seededRandom(seed);
    const time = new VirtualTime(random, 1_700_000_000_000);
    const machine = new SimulatedDisk(time, random, true);
    for (const live of lives) {
      const process = { alive: true, frozenUntilMs: 0 };
      const life = async () => {
        const power = await live({ disk: machine.openedBy(process), clock: time.clockOf(process) });
        process.alive = false;
        machine.crash(power ?? 'LOST');
      };
      const lived = life();
      const endMs = time.nowMs + lifeMs;
      while (process.alive) {
        if (time.nowMs > endMs) throw new Error(`seed ${seed}: a life does not end`);
        await Promise.race([lived, time.passTo(time.nowMs + 5)]);
      }
    }
  }
}
