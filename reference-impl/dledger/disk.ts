import type { SegmentedLog } from '../base/segments.ts';

export interface DLedgerDisk {
  /** Identifies the disk in error messages. */
  readonly name: string;
  open(name: 'data' | 'index', segmentSize: number): SegmentedBytes;
  /** Reads a small metadata file. Returns null if it does not exist. */
  readText(name: 'currterm' | 'checkpoint'): string | null;
  /** Replaces a small metadata file atomically and durably. */
  replaceText(name: 'currterm' | 'checkpoint', text: string): void;
  close(): void;
}

export type SegmentedBytes = Pick<
  SegmentedLog,
  'all' | 'read' | 'write' | 'cutDurably' | 'deleteFirst' | 'clear' | 'sync'
>;
