import { setTimeout as delay } from 'node:timers/promises';
import type { Violation } from '../../judge/history/ledger.ts';
import type { TimelineReading } from '../../judge/history/timeline-reading.ts';
import { progressObligations } from '../../judge/progress.ts';
import type { Trial } from '../../trial/trial.ts';
import { WorkloadCheck } from '../messages/workload-check.ts';
import { progressDeadlineMs, timelineOf } from './group-evidence.ts';

const pollMs = 500;

/** Collects the data from which the judge checks a group's elections, consumer offsets and progress. */
export class TimelineCheck {
  readonly #trial: Trial;
  readonly #sinceMs: number;
  #judgedUntilMs = 0;

  /** @param sinceMs the group is not required to make progress before this time */
  constructor(trial: Trial, sinceMs = 0) {
    this.#trial = trial;
    this.#sinceMs = sinceMs;
  }

  /** Judges all elections, epochs and consumer offsets, and the progress that no earlier call has judged. */
  timeline(): readonly Violation[] {
    const group = this.#trial;
    const { violations } = group.history.record(this.#reading(group));
    this.#judgedUntilMs = Date.now();
    return violations;
  }

  /** Like `timeline`, but records a reading only if it shows a violation. */
  timelineSoFar(): readonly Violation[] {
    const group = this.#trial;
    return group.history.preview(this.#reading(group)).violations.length === 0 ? [] : this.timeline();
  }

  /** Judges only the elections and epochs. Use it after a failure, which may have stopped the group's progress. */
  elections(): readonly Violation[] {
    const group = this.#trial;
    return group.history.record(timelineOf(group, null)).violations;
  }

  /**
   * Waits, with the current faults still in place, until the group has made the required progress or has missed a
   * deadline. The next call of `timeline` reports the outcome. The scenario's result then needs evidence for each kind
   * of progress that was required.
   */
  async outlastFaults(): Promise<void> {
    for (const startedMs = Date.now(); ; await delay(pollMs)) {
      const group = this.#trial;
      const reading = this.#reading(group);
      const { violations, awaited = [] } = group.history.preview(reading);
      const { flows = [], rejoinMs = 0, stretch = 1 } = reading.progress ?? {};
      const isIdle = (name: string) =>
        flows.some(({ topic }) => topic === name) && !group.activities.some(({ sending }) => sending.includes(name));
      if (violations.length > 0 || awaited.every(isIdle) || Date.now() > startedMs + 2 * rejoinMs * stretch) {
        const atMs = Date.now();
        const owed = progressObligations({ ...reading, atMs }).filter(
          ({ period, subject }) => period.untilMs === atMs && !isIdle(subject),
        );
        const checks = owed.filter(({ state }) => state === 'open').map(({ check }) => check);
        if (violations.length === 0 && checks.length > 0)
          group.history.record({ type: 'required', checks, isAbandoned: true });
        return group.history.require(...new Set(owed.map(({ check }) => check)));
      }
      group.cluster.assertNoUnexpectedExit();
      // An idle topic can show progress only if it gets a message.
      const messages = group.with(WorkloadCheck);
      if (messages.isStarted) messages.workload.sendTo(awaited);
    }
  }

  /**
   * Reads the group's timeline since the last check. The period overlaps the previous reading, because a stall may have
   * begun before that reading ended.
   */
  #reading(group: Trial): Omit<TimelineReading, 'atMs'> {
    return timelineOf(group, Math.max(this.#sinceMs, this.#judgedUntilMs - 2 * progressDeadlineMs(group)));
  }
}
