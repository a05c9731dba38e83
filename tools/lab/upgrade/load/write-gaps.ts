import type { SendAttempt } from '../../judge/history/ledger.ts';
import type { StepTime } from '../script/planned-stops.ts';

/** A measured period in which a group acknowledged no message. */
export interface WriteGap {
  readonly group: string;
  readonly ms: number;
  /** True if producers sent to the other groups instead, and no send failed or waited. Such a gap is not an outage. */
  readonly isSkipped?: true;
  /** The steps that ran meanwhile, in the order in which they ran, each with its share of the time. */
  readonly steps: readonly { readonly number: number; readonly ms: number }[];
}

/** The shortest gap that is reported. A normal response can take this long on a busy machine. */
export const minWriteGapMs = 500;
/** A producer's default send timeout. A shorter gap counts as an outage only if a send failed. */
const silenceMs = 3_000;

export function findWriteGaps(attempts: readonly SendAttempt[], times: readonly StepTime[]): WriteGap[] {
  const endMs = times.at(-1)?.untilMs ?? 0;
  const failed = attempts.filter(({ outcome }) => outcome !== 'SEND_OK');
  const acknowledged = attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  const slow = acknowledged.filter(({ sentMs, answeredMs }) => answeredMs - sentMs >= minWriteGapMs);
  const byGroup = Map.groupBy(acknowledged, ({ brokerName }) => brokerName);
  return [...byGroup].flatMap(([group, ofGroup]) => {
    const answers = ofGroup.map(({ answeredMs }) => answeredMs).sort((a, b) => a - b);
    return answers.flatMap((fromMs, i): WriteGap | [] => {
      const untilMs = answers[i + 1] ?? endMs;
      if (untilMs - fromMs < minWriteGapMs) return [];
      const steps = times
        .map((time) => ({
          number: time.step.number,
          ms: Math.min(time.untilMs, untilMs) - Math.max(time.fromMs, fromMs),
        }))
        .filter(({ ms }) => ms >= 0);
      // A send has no broker name if the client knew no writable group.
      const hasFailure = failed.some(
        ({ brokerName, sentMs }) => [group, ''].includes(brokerName) && sentMs >= fromMs && sentMs < untilMs,
      );
      const isExpected = times.some(
        ({ step }) => step.closes?.includes(group) && steps.some(({ number }) => number === step.number),
      );
      const ms = untilMs - Math.max(fromMs, times[0]?.fromMs ?? 0);
      if (steps.length === 0) return [];
      if (hasFailure || isExpected) return { group, ms, steps };
      const hasWaited = slow.some(
        ({ brokerName, sentMs, answeredMs }) => brokerName === group && sentMs < untilMs && answeredMs > fromMs,
      );
      const others = acknowledged.filter(({ answeredMs }) => answeredMs > fromMs && answeredMs < untilMs);
      const moments = [fromMs, ...others.map(({ answeredMs }) => answeredMs).sort((a, b) => a - b), untilMs];
      const wentOn = others.length > 0 && moments.every((atMs, n) => n === 0 || atMs - moments[n - 1]! < silenceMs);
      if (wentOn && !hasWaited) return { group, ms, steps, isSkipped: true };
      return ms >= silenceMs ? { group, ms, steps } : [];
    });
  });
}
