// Decides whether a scenario's evidence files support a known issue: the issue's settings were in effect, and the
// broker that stored the affected messages wrote the issue's log line at that time.
import type { ViolatedInvariant } from '../../../base/failure.ts';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import type { KnownIssue, ReplicationMode } from '../../../model/known-issues/known-issue.ts';
import { defaultSettingsOfRole, roleFromProcessName } from '../../settings/overridden-settings.ts';
import { matchingLineTimes } from './log-times.ts';
import type { IssueSymptom } from '../../../model/known-issues/symptom.ts';

/** The settings and logs that one process left in the evidence folder. */
export interface ProcessEvidence {
  readonly name: string;
  /** The settings in its configuration file and, if an operator changed any, the settings after those changes. */
  readonly settings: readonly Settings[];
  readonly logs: () => readonly string[];
}

/** One violation or other part of a failure, which is matched against a known issue. */
type Part = Pick<ViolatedInvariant, 'origins' | 'fields'>;

/** How long before and after the first affected message an issue's line may be logged. */
const earlierMs = 1_000;
const laterMs = 5_000;

/**
 * Whether the issue's mode and settings were in effect. If the failure names the brokers that stored the affected
 * messages, all of them must have the settings. Otherwise one server is enough.
 */
export function hasIssueSettings(
  { role, hits }: Pick<KnownIssue, 'role' | 'hits'>,
  { origins }: Part,
  processes: readonly ProcessEvidence[],
): boolean {
  const brokers = processes.filter(({ name }) => roleFromProcessName(name) === 'broker');
  // Skip the mode check for issues that occur during an upgrade, because the rewritten files show only the final mode.
  const isInMode = (evidence: ProcessEvidence) =>
    evidence.settings.flatMap(modesOf).some((mode) => hits.modes.includes(mode));
  if (hits.during === undefined && !brokers.some(isInMode)) return false;
  const has = (evidence: ProcessEvidence) => hasSettings(evidence, hits.settings);
  // For a controller or NameServer issue, accept any process that is not a broker, because a controller may run inside
  // a NameServer.
  if (role !== 'broker') return processes.some((process) => !brokers.includes(process) && has(process));
  if (origins === undefined) return brokers.some(has);
  return origins.every(({ broker }) => brokers.some((evidence) => evidence.name === broker && has(evidence)));
}

/**
 * Whether the logs contain a line that matches a known issue's pattern. If messages are affected, each broker that
 * stored them must have logged the line around the time of its first affected message. If a process exited, that
 * process must have logged it. Otherwise any server's log counts.
 */
export function isIssueLineLogged(pattern: string, part: Part, processes: readonly ProcessEvidence[]): boolean {
  const logsOf = (name?: string) =>
    processes.flatMap((process) => (name === undefined || process.name === name ? process.logs() : []));
  if (part.origins === undefined) return logsOf(part.fields?.process).some((log) => new RegExp(pattern).test(log));
  return part.origins.every(({ broker, fromMs }) =>
    logsOf(broker)
      .flatMap((log) => matchingLineTimes(pattern, log, fromMs))
      .some(({ earliestMs, latestMs }) => latestMs >= fromMs - earlierMs && earliestMs <= fromMs + laterMs),
  );
}

/** The line that the simulator writes to every server's log when a check has passed. */
export const passedCheckLine = 'The check has passed.';

/** Whether a server with the symptom's settings has logged all of its `logs`. */
export function hasLoggedAll(
  server: ProcessEvidence,
  { logs = [], ofDamaged, checksBack, serverSettings = {} }: IssueSymptom,
  { fields }: Part,
): boolean {
  if (ofDamaged && server.name !== fields?.process) return false;
  if (Object.entries(serverSettings).some(([key, value]) => (server.settings[0]![key] ?? null) !== value)) return false;
  const whole = server.logs().join('');
  const lines =
    checksBack === undefined ? whole : whole.split(passedCheckLine).slice(-checksBack).join(passedCheckLine);
  return logs.every((pattern) => matches(pattern, lines));
}

/**
 * Tests a pattern against log text. Returns false if the regular expression overflows the stack, which can happen on a
 * log of many megabytes.
 */
function matches(pattern: string, lines: string): boolean {
  try {
    return new RegExp(pattern).test(lines);
  } catch (thrown) {
    if (thrown instanceof RangeError) return false;
    throw thrown;
  }
}

export function modesOf({ enableControllerMode, enableDLegerCommitLog }: Settings): ReplicationMode[] {
  if (isSettingTrue(enableControllerMode)) return ['controller'];
  return isSettingTrue(enableDLegerCommitLog) ? ['dledger'] : ['fixed-roles', 'single'];
}

function hasSettings({ name, settings }: ProcessEvidence, wanted: KnownIssue['hits']['settings']): boolean {
  return settings.some((given) =>
    Object.entries(wanted).every(([key, value]) => {
      if (value === 'set' || value === 'unset') return key in given === (value === 'set');
      const byDefault = defaultSettingsOfRole(roleFromProcessName(name))[key] ?? false;
      const actual = given[key] ?? byDefault;
      if (value === 'changed') return String(actual) !== String(byDefault);
      return typeof value === 'number' ? Number(actual) >= value : String(actual) === String(value);
    }),
  );
}
