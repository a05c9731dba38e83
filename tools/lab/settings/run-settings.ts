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
  /** The lab defect to enable in the reference processes, or null. */
  readonly labDefect: string | null;
  /**
   * The number of CPU-bound scenarios that may run concurrently. Additional workers only run scenarios that mostly
   * wait.
   */
  readonly computing: number;
  /** The scenarios that get an ending, by `locationKey`. */
  readonly endings?: Readonly<Record<string, AssignedEnding>>;
  /** The final audit restarts no server and causes no failover. */
  readonly skipsEndings?: boolean;
  /** A generated scenario leaves out its remaining faults at the first check after this time. */
  readonly cutOffMs?: number;
  /** Cucumber's own command runs the scenarios. Nothing has planned their endings, so each gets one. */
  readonly isStandalone?: true;
  /** The scenarios run for the second time, because they did not pass. */
  readonly isRerun?: boolean;
}

/** The settings of steps that no `conformance` run has loaded. */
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

/** Cucumber's world parameters can override these settings, so that one thread runs scenarios with different seeds. */
export type ScenarioSettings = Pick<RunSettings, 'seed' | 'runFolder' | 'endings'>;

const variable = 'SWITCHLAB_RUN_SETTINGS';

export function settingsToEnv(settings: RunSettings): Record<string, string> {
  return { [variable]: JSON.stringify(settings) };
}

/** Null if Cucumber's own command loaded the steps. */
export function settingsFromEnv(): RunSettings | null {
  const text = process.env[variable];
  return text === undefined ? null : (JSON.parse(text) as RunSettings);
}
