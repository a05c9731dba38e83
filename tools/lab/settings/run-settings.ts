import type { AssignedEnding } from './endings.ts';
import type { RoleTargets } from './role.ts';

/** The settings of one conformance run. The runner passes them to the step workers through the environment. */
export interface RunSettings {
  /** `reference` or a target list as given on the command line. */
  readonly target: string;
  /** The second target in mixed clusters, or null. */
  readonly guest: string | null;
  /** Targets for individual roles, which override `target`. */
  readonly roles: RoleTargets;
  /** The stock client to test for the compatibility table, or null. */
  readonly client: string | null;
  /** Name of a file in `configs/profiles`. */
  readonly profile: string;
  readonly seed: number;
  /** Absolute path of `test-results/<run>`. */
  readonly runFolder: string;
  /** The API address of the run's link server. If null, steps that need a link are inconclusive. */
  readonly toxiproxyUrl: string | null;
  /** The servers run in the simulator. */
  readonly isSimulated?: true;
  /** For how long each worker is expected to run. */
  readonly workerSeconds?: number;
  /** The planted defect to enable in the servers, or null. */
  readonly labDefect: string | null;
  /**
   * The number of CPU-bound scenarios that may run concurrently. Additional workers only run scenarios that mostly
   * wait.
   */
  readonly computing: number;
  /** The final restarts assigned to each scenario that has any, keyed by `scenarioLocationKey`. */
  readonly endings?: Readonly<Record<string, AssignedEnding>>;
  /** If true, the final audit restarts no server and causes no failover. */
  readonly skipsEndings?: boolean;
  /** The time after which a generated scenario skips its remaining faults, starting at its next check. */
  readonly cutOffMs?: number;
  /**
   * True if Cucumber's own command runs the scenarios. No runner has then chosen which scenarios get final restarts, so
   * all of them do.
   */
  readonly isStandalone?: true;
  /** True if the scenarios are being run a second time, because they did not pass. */
  readonly isRerun?: boolean;
}

/** The settings that apply when the step definitions were not loaded by a `conformance` run. */
export const defaultRunSettings: RunSettings = {
  target: 'reference',
  guest: null,
  roles: {},
  client: null,
  profile: 'compressed',
  seed: 1,
  runFolder: '',
  toxiproxyUrl: null,
  labDefect: null,
  computing: Infinity,
};

/**
 * The settings that Cucumber's world parameters can override, so that one thread can run scenarios with different
 * seeds.
 */
export type ScenarioSettings = Pick<RunSettings, 'seed' | 'runFolder' | 'endings'>;

const variable = 'SWITCHLAB_RUN_SETTINGS';

export function settingsToEnv(settings: RunSettings): Record<string, string> {
  return { [variable]: JSON.stringify(settings) };
}

/** Reads the run's settings from the environment. Returns null if Cucumber's own command loaded the steps. */
export function settingsFromEnv(): RunSettings | null {
  const text = process.env[variable];
  return text === undefined ? null : (JSON.parse(text) as RunSettings);
}
