// The content of a store's `brokerIdentity` file, which has the form `cluster#broker name#id`, without a line ending.
import { existsSync, openSync, closeSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { type StoredEpochs, readEpochs } from './store-epochs.ts';
import { type DamagedTable, hasTopicAttributes, findDamagedTables } from './store-tables.ts';

export interface StoreIdentity {
  readonly cluster: string;
  readonly broker: string;
  readonly id: number;
}

/** The segment files of one part of a store, which all have the configured size. */
export interface SegmentFacts {
  /** The folder of the first non-empty segment, whose size is `bytes`. */
  readonly folder: string;
  readonly bytes: number;
}

/** The store's folders of fixed-size segments, by the key that sets the size. */
const parts = {
  mappedFileSizeCommitLog: 'commitlog',
  mappedFileSizeConsumeQueue: 'consumequeue',
  mappedFileSizeConsumeQueueExt: 'consumequeue_ext',
  mappedFileSizeTimerLog: 'timerlog',
} as const;
export type SegmentSizeKey = keyof typeof parts;

export interface BrokerStore extends StoredEpochs {
  readonly path: string;
  /** The content of the `brokerIdentity` file; null if no broker in controller mode has used the store. */
  readonly identity: StoreIdentity | null;
  /** Name of the folder of a DLedger commit log, null when there is none. */
  readonly dledgerFolder: string | null;
  /** The actual segment sizes. A part that has no files, or is stored elsewhere, is omitted. */
  readonly sizes: Readonly<Partial<Record<SegmentSizeKey, SegmentFacts>>>;
  readonly damagedTables: readonly DamagedTable[];
  readonly hasTopicAttributes: boolean;
  readonly hasRocksDbQueues: boolean;
  /** The configured epoch and identity files that lie outside the store, and that a copy of it therefore lacks. */
  readonly unreadFiles?: readonly string[];
}

export interface ControllerStore {
  readonly path: string;
  readonly exists: boolean;
  /** True if the folder has no Raft log, so that the controller would start from scratch. */
  readonly empty: boolean;
}

/**
 * Reads a store folder, or a copy of one. Configured paths below `storePathRootDir` are looked up below `folder`.
 * @param places the configured `storePathRootDir`, `storePathBrokerIdentity`, `storePathEpochFile` and
 * `storePathCommitLog`; '' if unset
 */
export function readBrokerStore(
  folder: string,
  places: { readonly root: string; readonly identity: string; readonly epochs: string; readonly log?: string },
): BrokerStore {
  const moved = (place: string, name: string) => {
    const below = path.posix.relative(places.root, place);
    return path.join(folder, place === '' || /^(\.\.|$)/.test(below) ? name : below);
  };
  const outside = [places.epochs, places.identity].filter(
    (place) => path.isAbsolute(place) && path.posix.relative(places.root, place).startsWith('..'),
  );
  const isCopy = path.relative(places.root, folder) !== '';
  const located = (place: string, name: string) => (!isCopy && outside.includes(place) ? place : moved(place, name));
  return {
    path: folder,
    ...(isCopy && outside.length > 0 && { unreadFiles: outside }),
    identity: readIdentity(located(places.identity, 'brokerIdentity')),
    ...readEpochs(located(places.epochs, 'epochFileCheckpoint')),
    damagedTables: findDamagedTables(folder),
    hasTopicAttributes: hasTopicAttributes(folder),
    dledgerFolder: readdirSync(folder).find((name) => /^dledger-n\d+$/.test(name)) ?? null,
    sizes: Object.fromEntries(
      Object.entries(parts).flatMap(([key, part]) => {
        const place = key === 'mappedFileSizeCommitLog' ? moved(places.log ?? '', part) : path.join(folder, part);
        const segments = readSegments(place);
        return segments === null ? [] : [[key, segments]];
      }),
    ),
    hasRocksDbQueues: ['consumequeue', 'consumequeue_r'].some((part) => existsSync(path.join(folder, part, 'CURRENT'))),
  };
}

/** Segments are at most two folders deep, in `topic/queue/`. */
const segmentDepthMax = 2;

/** The first non-empty segment below a folder, or null. Empty ones are left by crashes, and brokers delete them. */
function readSegments(folder: string, deep = segmentDepthMax): SegmentFacts | null {
  if (!existsSync(folder)) return null;
  const entries = readdirSync(folder, { withFileTypes: true });
  for (const entry of entries) {
    const name = path.join(folder, entry.name);
    const found = entry.isDirectory() && deep > 0 ? readSegments(name, deep - 1) : null;
    if (found !== null) return found;
    const bytes = entry.isFile() && /^\d{20}$/.test(entry.name) ? statSync(name).size : 0;
    if (bytes > 0) return { folder, bytes };
  }
  return null;
}

function readIdentity(file: string): StoreIdentity | null {
  // A folder at this path counts as missing: RocketMQ replaces it with the file.
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return null;
  const [cluster = '', broker = '', id = ''] = readFileSync(file, 'utf8').trim().split('#');
  return { cluster, broker, id: Number(id) };
}

/** The search depth for a controller's log, which is in `dledger-n0/data` or `<group>/<id>/log`. */
const controllerLogDepthMax = 5;

export function readControllerStore(folder: string): ControllerStore {
  const exists = existsSync(folder);
  return { path: folder, exists, empty: !exists || !holdsData(folder, controllerLogDepthMax) };
}

/** Whether any file below `folder` starts with non-zero bytes. Segments are preallocated with zeros. */
function holdsData(folder: string, deep: number): boolean {
  return readdirSync(folder, { withFileTypes: true }).some((entry) => {
    const name = path.join(folder, entry.name);
    if (entry.isDirectory()) return deep > 0 && holdsData(name, deep - 1);
    return entry.isFile() && beginsWithData(name);
  });
}

function beginsWithData(file: string): boolean {
  const start = Buffer.alloc(4096);
  const open = openSync(file, 'r');
  try {
    return start.subarray(0, readSync(open, start, 0, start.length, 0)).some((byte) => byte !== 0);
  } finally {
    closeSync(open);
  }
}
