import { availableParallelism } from 'node:os';
import { rocketmqChecksVariable } from '../../lab/targets/capabilities.ts';
import { bundleFolderEnvVariable } from '../../lab/targets/reference-programs.ts';
import { absoluteTargetList, parseTargets } from '../../lab/targets/targets.ts';
import { runInChild } from '../conformance/child-run.ts';
import { plantedRunPrefix } from '../report/origin.ts';
import { verdictReasonText } from '../report/verdict.ts';
import type { PlantedDefect, PlantedServer } from './planted-defect.ts';
import { buildChangedServer } from './source-changes.ts';

export interface PlantedResult {
  readonly name: string;
  readonly harm: string;
  readonly outcome: 'noticed' | 'noticed, and the reason misleads' | 'inconclusive' | 'MISSED';
  /** The reason of the first failed scenario, or else of an inconclusive one. */
  readonly reason: string | null;
  readonly seconds: number;
}

export interface PlantedOptions {
  /** The targets to test, in the syntax of `--target`. */
  readonly target: string;
  readonly skipsEndings: boolean;
  /** If not empty, replaces the defect's own `noticedBy`. */
  readonly features: readonly string[];
  /** Selects scenarios by tag, within `features` if given and otherwise within all features. */
  readonly tags: string | null;
  readonly seed: number;
  readonly parallel: number | null;
  readonly stop: AbortSignal;
}

/**
 * How many scenarios of one defect run in parallel. It is kept low, because several defects run at once and each thread
 * takes seconds to start.
 */
const scenariosAtATime = 2;
const referenceDefectsAtATime = 4;

/** Returns which server's planted defects apply to a target list, and how many defects to run at once. */
export function plantedDefectSetup(target: string): { readonly server: PlantedServer; readonly atATime: number } {
  // The reference server mostly waits, whereas a cluster of JVMs needs a core.
  return parseTargets(target).new.isReference
    ? { server: 'reference', atATime: referenceDefectsAtATime }
    : { server: 'apache', atATime: availableParallelism() };
}

/**
 * Runs features on a server that has the defect, with the same checks as for an Apache release. Throws `SetupError` if
 * the features could not be run.
 */
export async function runPlantedDefect(defect: PlantedDefect, options: PlantedOptions): Promise<PlantedResult> {
  const startedMs = Date.now();
  const server = await serverWith(defect, options);
  const selection = [...options.features, ...(options.tags === null ? [] : ['--tags', options.tags])];
  const asked = selection.length > 0 ? selection : defect.noticedBy;
  const places = ['--parallel', String(options.parallel ?? server.parallel)];
  let scenarios = await runFeatures(defect, server, [...asked, ...places], options);
  // Rerun inconclusive scenarios one at a time, since machine load may have been the cause.
  const open = scenarios.filter(({ verdict }) => verdict === 'inconclusive').map(({ uri, line }) => `${uri}:${line}`);
  // A known issue of the release fails the run without the defect too, so only an unexplained failure counts.
  const isNoticed = () => scenarios.some(({ verdict }) => verdict === 'fail');
  if (!isNoticed() && open.length > 0)
    scenarios = await runFeatures(defect, server, [...open, '--parallel', '1'], options);
  const decisive =
    scenarios.find(({ verdict }) => verdict === 'fail') ?? scenarios.find(({ failure }) => failure !== null);
  const reason = decisive === undefined ? null : verdictReasonText(decisive);
  const { name, harm, says } = defect;
  const seconds = Math.round((Date.now() - startedMs) / 1000);
  const isClear = says === undefined || (reason ?? '').toLowerCase().includes(says.toLowerCase());
  const noticed = isClear ? 'noticed' : 'noticed, and the reason misleads';
  const isOpen =
    scenarios.some(({ verdict }) => verdict === 'inconclusive') ||
    scenarios.every(({ verdict }) => verdict === 'unsupported');
  const otherwise = isOpen ? 'inconclusive' : 'MISSED';
  return { name, harm, outcome: isNoticed() ? noticed : otherwise, reason, seconds };
}

/** The arguments, environment and parallelism with which a child run starts a server that has the defect. */
interface ChangedServer {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly parallel: number;
}

async function serverWith(defect: PlantedDefect, { target }: PlantedOptions): Promise<ChangedServer> {
  if (plantedDefectSetup(target).server === 'apache')
    return { args: ['--target', absoluteTargetList(target), '--lab-defect', defect.name], env: {}, parallel: 1 };
  const env = { [bundleFolderEnvVariable]: await buildChangedServer(defect), [rocketmqChecksVariable]: '1' };
  return { args: [], env, parallel: scenariosAtATime };
}

async function runFeatures(
  { name }: PlantedDefect,
  { args, env }: ChangedServer,
  asked: readonly string[],
  { seed, skipsEndings, stop }: PlantedOptions,
) {
  const all = [...asked, ...args, '--seed', String(seed), ...(skipsEndings ? ['--no-endings'] : [])];
  const { report } = await runInChild(plantedRunPrefix + name, all, stop, env);
  return report.scenarios;
}

const outcomeLabels: Readonly<Record<PlantedResult['outcome'], string>> = {
  noticed: 'detected',
  'noticed, and the reason misleads': 'detected, but the reported reason is misleading',
  inconclusive: 'inconclusive',
  MISSED: 'MISSED',
};

export function renderPlantedResults(results: readonly PlantedResult[]): string {
  const rows = results.map(
    ({ name, harm, outcome, reason, seconds }) =>
      `${outcomeLabels[outcome]}  ${name} (${seconds} s)\n  planted: ${harm}\n  reported: ${reason ?? 'nothing: every scenario passed'}`,
  );
  const noticed = results.filter(({ outcome }) => outcome === 'noticed').length;
  return [...rows, `${noticed} of ${results.length} planted defects were detected.`].join('\n\n');
}
