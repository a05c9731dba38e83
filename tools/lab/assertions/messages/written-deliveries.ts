import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import { type BackgroundLoop, startLoop } from '../../traffic/loops.ts';
import type { Trial } from '../../trial/trial.ts';
import { messageKinds } from '../../traffic/workload/kinds.ts';
import { logFolder } from '../replication/replica-logs.ts';

const topics = [messageKinds.timer.topic, messageKinds.delayed.topic];

/**
 * Watches the replicas' log files during faults for timer and delayed messages that were written to their real topic
 * when due. If such a message is lost, the timer worked and a log truncation removed the message, which is a different
 * bug from a timer that skips it.
 */
export class DueMessageWatcher implements AsyncDisposable {
  readonly #keys = new Set<string>();
  /** The logs are known to be equal below this offset. */
  #fromOffset = 0;
  readonly #trial: Trial;
  #loop: BackgroundLoop | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  watch(): void {
    if (!this.#trial.isElected) return;
    this.#loop = startLoop(500, async (pause) => {
      if (this.#trial.faults.open.length > 0) this.scan();
      await pause();
    });
  }

  scan(): void {
    for (const server of this.#trial.replicas)
      try {
        for (const key of this.#keysOf(server)) this.#keys.add(key);
      } catch (thrown) {
        // Ignore read errors, because a step or the broker may be deleting the files.
        ignoreUnlessLabBug(thrown);
      }
  }

  /**
   * Records that all replicas have the log up to `logEnd`, so that nothing below it counts as unreplicated any more.
   */
  noteReplicated(logEnd: number): void {
    this.#fromOffset = logEnd;
    this.#keys.clear();
  }

  /**
   * Returns the keys of due messages that some replica has written since the last `noteReplicated`, and that this
   * master's log lacks.
   */
  truncatedFor(master: PlannedServer): Set<string> {
    return this.#keys.size === 0 ? new Set() : this.#keys.difference(new Set(this.#keysOf(master)));
  }

  #keysOf(server: PlannedServer): string[] {
    return topics.flatMap((topic) =>
      Array.from(keysInCommitLog(logFolder(this.#trial, server), topic, this.#fromOffset)),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#loop?.stop();
  }
}
