import type { StoredLog } from '../raft/log.ts';
import type { RaftReady } from '../raft/node.ts';
import type { HardState } from '../raft/member.ts';

export type StateToPersist = Pick<RaftReady, 'hardState' | 'entries'> & Partial<Pick<RaftReady, 'beginsAnew'>>;

/** The persistent storage that `RaftDriver` requires. */
export interface DurableLog extends StoredLog {
  /** The term and vote as read at startup. */
  readonly hardState: HardState;
  /** The last index that is known to be committed and need not be applied again. -1 replays the whole log. */
  readonly appliedAtStart: number;
  /** Stores the term, vote and entries. Returns a promise only if the caller must wait for them to become durable. */
  persist(ready: StateToPersist): Promise<void> | void;
  writeCheckpoint(committedIndex: number): void;
  close(): void;
}
