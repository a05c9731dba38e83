import { Unsupported } from '../../base/errors.ts';
import type { Fault } from './faulty-server.ts';
import type { DiskOrClockFault } from './internals.ts';

const whyOnlyOwn =
  'Only the reference server can have a read-only disk. A Java server writes through memory-mapped files, which the lab cannot make fail.';

const readOnlyDisk: DiskOrClockFault = { own: { file: 'read-only-disk', value: 1 }, whyOnlyOwn };

/**
 * The faults that random searches, upgrade plans and the release gate leave out, because few servers or clusters can
 * have them.
 */
export const specialFaults = {
  'killed-address-taken': {
    what: 'is killed, and the master of another group takes its address',
    how: 'SIGKILL; a new master with an empty log listens on its ports until it comes back, as when pods exchange addresses',
    endsProcess: true,
    role: 'broker',
    async inject({ name, process, stranger }) {
      if (stranger === undefined) throw new Unsupported(`No other server can take the address of ${name}.`);
      await process.kill();
      await stranger.start();
    },
    async mend({ process, stranger }) {
      await stranger?.stop();
      await process.start();
    },
  },
  'read-only-disk': {
    what: 'has a read-only disk',
    how: 'every write fails with EROFS, and the server is killed and started when the fault ends; only for the reference server',
    isOwn: true,
    whyOnlyOwn,
    isInternal: true,
    role: 'broker',
    inject: ({ internals }) => internals.begin(readOnlyDisk),
    async mend({ internals, process }) {
      // Restart the server, because a store whose disk has failed accepts no more writes until its next start.
      await process.kill();
      internals.end(readOnlyDisk);
      await process.start();
    },
  },
} satisfies Record<string, Fault>;
