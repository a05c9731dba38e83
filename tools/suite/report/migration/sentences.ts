// Earlier releases of Switchlab stored some facts only as sentences. The patterns that parse them describe stored data,
// so they must not change when current messages do.
import { type FailureDetails, describeFailover } from '../../../base/failure.ts';

const errorClass = /^([A-Z]\w*(?:Error|Failure|Exit)|Error|Inconclusive|Unsupported|NotYet): /;
const stackFrames = /\n\s+at [^]*$/;
const timeout = /^(.*?): not within ([\d.]+) s(?:, stretched to ([\d.]+) s because .*?)?\. Last seen: ([^]*)$/;
const lapse = /^(.*?): no longer(?:, while .*?)?\. Seen: ([^]*)$/;
const busy = /the machine was busy.*?(?=\. Last |\. Seen: |\.?$)/m;
const phase = /\nThat was after the last step, when (.*)\.(?=\n|$)/;
const failover = /a master switch that no step asked for: (\S+) took over from (\S+) for epoch (\d+)/;
const kindsByClass: Readonly<Record<string, FailureDetails['kind']>> = {
  ConditionFailure: 'assertion',
  NotYet: 'assertion',
  ProcessExit: 'process-exit',
};

/**
 * Reconstructs the details of a failure from its text.
 * @param failure the `failure` of a scenario, or the `message` of a step, that has no `failureDetails`
 */
export function parseOldFailure(failure: string): FailureDetails {
  if (failure.startsWith('The feature is wrong: ')) return { kind: 'invalid-scenario', message: failure };
  const text = failure.replace(stackFrames, '').replace(errorClass, '');
  const message = text.replace(phase, '').split('\nBefore that came ')[0]!;
  const [, to, from, epoch] = failover.exec(text) ?? [];
  const found = {
    kind: kindsByClass[errorClass.exec(failure)?.[1] ?? ''] ?? 'error',
    message,
    busy: busy.exec(text)?.[0],
    phase: phase.exec(text)?.[1],
    failover: to === undefined ? undefined : { to, from: from!, epoch: Number(epoch) },
  };
  if (!failover.test(message)) return { ...found, ...oldWait(message) };
  return { ...found, kind: 'failover', message: message.replace(failover, () => describeFailover(found.failover!)) };
}

function oldWait(message: string): Partial<FailureDetails> {
  const lastPoll = (last: string) => ({ last, lastIsJson: /^([[{]|(-?[\d.]+|true|false|null|undefined)$)/.test(last) });
  const [, condition, seconds, waited, last] = timeout.exec(message) ?? [];
  if (condition !== undefined) {
    const waitedMs = waited === undefined ? undefined : Number(waited) * 1000;
    const deadlineMs = Math.round(Number(seconds) * 1000);
    return { kind: 'timeout', wait: { condition, deadlineMs, waitedMs, ...lastPoll(last!) } };
  }
  const [, lapsed, seen] = lapse.exec(message) ?? [];
  return lapsed === undefined ? {} : { kind: 'lapse', wait: { condition: lapsed, deadlineMs: 0, ...lastPoll(seen!) } };
}

/**
 * Splits the text of an old violation into its summary and examples.
 * @param text the text of a violation without `summary`, such as `2 messages are lost: {"key":"1"}; {"key":"2"}`
 */
export function parseOldViolation(text: string): { summary: string; singular?: string; examples: readonly string[] } {
  const at = /:? (?=\{"|\[[[{"\d])/.exec(text);
  const summary = text.slice(0, at?.index);
  const examples = at === null ? [] : text.slice(at.index + at[0].length).split(/(?<=\}); (?=\{)/);
  const singular = summary.replace(/^1 times /, 'once ').replace(/^1 (?!replica |group )/, '');
  return { summary, ...(singular === summary ? {} : { singular }), examples };
}

/**
 * Parses a deviation of version 0.1.0, such as `CTL-REG-01, >=5.3.2 <=5.3.3, fixed in 5.3.4 (#9403)`. Null for other
 * formats.
 */
export function parseOldDeviation(deviation: string): { requirement: string; releases: string } | null {
  const [, requirement, rest] = /^(CTL-REG-\d+), ([^]*)$/.exec(deviation) ?? [];
  if (requirement === undefined) return null;
  const releases = rest!.replace(/>=([\d.]+) <=([\d.]+)/, '$1 to $2').replace(/>=([\d.]+)/, '$1 and later');
  return { requirement, releases };
}
