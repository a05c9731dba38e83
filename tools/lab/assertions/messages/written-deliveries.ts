import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import { type BackgroundLoop, startLoop } from '../../traffic/loops.ts';
import type { Trial } from '../../trial/trial.ts';
import { messageKinds } from '../../workload/kinds.ts';
import { logFolder } from '../replication/replica-logs.ts';

const topics = [messageKinds.timer.topic, messageKinds.delayed.topic];

/**
 * Watches the replicas' log files during faults for due messages that were written to their topic. If such a message is lost, the
 * timer did its work and a truncation undid it, which is another bug than a timer that skips it.
 */
export class WrittenDeliveries implements AsyncDisposable {
  readonly keys = new Set<string>();
  /** The logs are known to be equal below this offset. */
  fromOffset = 0;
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
        const keys = topics.flatMap((topic) =>
          Array.from(keysInCommitLog(logFolder(this.#trial, server), topic, this.fromOffset)),
        );
        for (const key of keys) this.keys.add(key);
      } catch (thrown) {
        // A step or the broker may be deleting the files.
        ignoreUnlessLabBug(thrown);
      }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#loop?.stop();
  }
}
