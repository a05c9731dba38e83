// The damage that each procedure is tested on.
import assert from 'node:assert/strict';
import { copyFileSync, cpSync, existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { until } from '../../base/waiting/until.ts';
import type { FilledGroup } from './group.fixture.ts';
import type { BrokerMode, ProcedureId, StoppedServer } from './procedure.ts';

export interface RepairSubject {
  readonly group: FilledGroup;
  /** The name of the stopped server to repair. `store` is its data folder. */
  readonly server: string;
  readonly store: string;
  /** Another broker of the group: the master, if the server is a slave. */
  readonly peer: string;
  /** An empty folder. */
  readonly scratch: string;
}

export interface ProcedureTrial {
  readonly on: StoppedServer;
  /** Default: every mode of the procedure. */
  readonly only?: BrokerMode;
  /**
   * Trials on the same server normally share one restart. True if this one needs its own, because it would mask
   * another's failure.
   */
  readonly isAlone?: true;
  /** Damages the data, and returns the values of the procedure's own variables. */
  prepare(subject: RepairSubject): Promise<Record<string, string>> | Record<string, string>;
  /** Runs after the commands. */
  check?(subject: RepairSubject): Promise<void>;
}

const move = {
  prepare: ({ scratch }: RepairSubject) => ({ NEW: path.join(scratch, 'new') }),
  // Compare the copy before the restart, because replication would fill any gaps. Then rename the old folder, so that
  // the server cannot use it.
  async check({ store, scratch }: RepairSubject) {
    await execa('diff', ['-r', store, path.join(scratch, 'new')]);
    renameSync(store, `${store}-old`);
  },
};

export const trials: Readonly<Record<ProcedureId, readonly ProcedureTrial[]>> = {
  'move-controller-data': [{ on: 'controller', ...move }],
  'restore-file': [
    { on: 'master', only: 'controller', prepare: registerWithNewId },
    {
      on: 'master',
      prepare({ group, store, peer }) {
        const FILE = 'config/topics.json';
        for (const name of [FILE, `${FILE}.bak`]) writeFileSync(path.join(store, name), '{"topicConfigTable":{"ord');
        return { FILE, COPY: path.join(group.store(peer), FILE) };
      },
    },
    {
      on: 'slave',
      only: 'controller',
      // A crash while the file is rewritten leaves it empty, and its previous contents in the .bak file.
      prepare({ store }) {
        const file = path.join(store, 'epochFileCheckpoint');
        copyFileSync(file, `${file}.bak`);
        writeFileSync(file, '');
        return { FILE: 'epochFileCheckpoint', COPY: `${file}.bak` };
      },
    },
  ],
  'rebuild-queues': [
    {
      on: 'master',
      prepare({ store }) {
        rmSync(path.join(store, 'consumequeue/orders/1'), { recursive: true });
        return {};
      },
    },
  ],
  'remove-empty-log-file': [
    {
      on: 'slave',
      prepare({ group, server }) {
        const last = group.logFiles(server).at(-1)!;
        const next = String(Number(path.basename(last)) + statSync(last).size).padStart(20, '0');
        writeFileSync(path.join(path.dirname(last), next), '');
        return {};
      },
    },
  ],
  'move-store': [{ on: 'slave', ...move }],
  'resync-replica': [
    {
      on: 'slave',
      isAlone: true,
      prepare({ group, server, peer, scratch }): Record<string, string> {
        rmSync(group.logFiles(server)[3]!);
        if (group.mode === 'dledger') return {};
        const COPY = path.join(scratch, 'copy');
        for (const name of group.mode === 'controller' ? ['epochFileCheckpoint', 'commitlog'] : ['commitlog'])
          cpSync(path.join(group.store(peer), name), path.join(COPY, name), { recursive: true });
        return { COPY };
      },
    },
  ],
};

/**
 * Starts the SyncStateSet's only member without its brokerIdentity. It gets a new id, which is outside the set and
 * cannot be elected.
 */
async function registerWithNewId({ group, server, store, scratch }: RepairSubject): Promise<Record<string, string>> {
  const file = path.join(store, 'brokerIdentity');
  const former = path.join(scratch, 'brokerIdentity');
  renameSync(file, former);
  const process = group.cluster.process(server);
  await process.start();
  await until('the broker gets a new id', async () => existsSync(file) && statSync(file).size > 0, Boolean, {
    deadlineMs: 60_000,
  });
  await process.kill();
  assert.notDeepEqual(readFileSync(file), readFileSync(former));
  return { FILE: 'brokerIdentity', COPY: former };
}
