import path from 'node:path';
import { runFolderOf } from '../conformance/finish.ts';
import { runLineUp } from '../conformance/run-line-up.ts';
import type { Screen } from '../conformance/output/screen.ts';
import { SetupError, UnsuitableReleaseError } from '../../base/errors.ts';
import { resultsFolder } from '../../base/paths/user-folder.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { reportOfScenarios } from '../matrix/assemble.ts';
import { type CellCache, copyEvidence, type CellResult } from '../matrix/cache.ts';
import { hashOf, hashOfFeature, hashOfStockClient, hashOfTarget } from '../matrix/content-hash.ts';
import { writeLineUpReport } from '../matrix/write.ts';
import type { NamedScenario } from '../report/scenarios/scenario-names.ts';
import { verdictReasonText } from '../report/verdict.ts';
import { isInvalidScenario } from '../report/invalid-scenario.ts';
import { releaseResultOfScenario, type ReleaseRun, type TestedRelease } from './tested-release.ts';

export interface BisectRequest {
  readonly scenario: NamedScenario;
  /** The timing profile to use. Null selects each release's default profile. */
  readonly profile: string | null;
  /** The seed of the first run. Each further run adds 1. */
  readonly seed: number;
  /** How many times to run the scenario on a release that does not fail. */
  readonly times: number;
  /** A published client to run in addition to the lab's own, or null. */
  readonly client: string | null;
}

interface BisectContext {
  /** The name of the whole bisection, used as its results folder. */
  readonly run: string;
  readonly cache: CellCache;
  readonly useCache: boolean;
  readonly stop: AbortSignal;
  readonly screen: Screen;
}

/**
 * Runs a scenario on a release until it fails, at most `request.times` times. Returns null if stopped early. Throws
 * `SetupError` if the scenario is invalid, so that no release could run it.
 */
export async function runScenarioOnRelease(
  release: string,
  request: BisectRequest,
  surroundings: BisectContext,
): Promise<TestedRelease | null> {
  const runs: ReleaseRun[] = [];
  while (runs.length < request.times) {
    const run = await runOnce(release, request.seed + runs.length, request, surroundings);
    if (run === null) return null;
    runs.push(run);
    if (run.answer === 'fails' || run.verdict === 'unsupported') break;
  }
  return { release, plays: runs };
}

async function runOnce(
  release: string,
  seed: number,
  { scenario, client, times, ...request }: BisectRequest,
  { run, cache, useCache, stop, screen }: BisectContext,
): Promise<ReleaseRun | null> {
  const target = `apache:${release}`;
  const targets = parseTargets(target);
  const profile = request.profile ?? targets.defaultProfile;
  const lineUp = { name: target, target, roles: {}, client, targets, profile };
  const feature = `${scenario.uri}:${scenario.line}`;
  // When the user asks for several runs, they are looking for a race, so a single failure counts. When they ask for one
  // run, a failure is rerun to rule out machine load.
  const confirm = times === 1;
  const keyNow = () =>
    hashOf([
      hashOfFeature(scenario.uri),
      feature,
      profile,
      String(seed),
      String(confirm),
      ...targets.all.map(({ name }) => hashOfTarget(name)),
      ...(client === null ? [] : [hashOfStockClient(client)]),
    ]);
  const key = keyNow();
  const runName = `${run}/${release}-seed-${seed}`;
  const known = useCache ? cache.find(key) : null;
  const cell = known ?? (await runNow());
  if (cell === null || 'unfit' in cell) return cell && unsupportedRun(seed, cell.unfit);
  const { result } = cell;
  if (isInvalidScenario(result)) throw new SetupError(`${feature}: ${result.failure}`);
  if (known === null && keyNow() === key) cache.keep(key, cell);
  copyEvidence(cell, runFolderOf(runName));
  const report = reportOfScenarios(lineUp, [result], { run: runName, seed, feature });
  writeLineUpReport(report, report, runFolderOf(runName));
  return {
    seed,
    answer: releaseResultOfScenario(result),
    verdict: result.verdict,
    reason: result.verdict === 'pass' ? null : verdictReasonText(result),
    seconds: Math.round(result.durationMs / 100) / 10,
    source: known === null ? 'played' : 'cache',
    report: path.relative(resultsFolder(), path.join(runFolderOf(runName), 'report.html')),
  };

  async function runNow(): Promise<CellResult | { readonly unfit: string } | null> {
    const asked = { run: runName, features: [feature], tags: null, profile, seed, parallel: 1, confirm };
    const quiet: Screen = {
      say: () => undefined,
      status: (now, ...rest) => screen.status(`${release}: ${now}`, ...rest),
      end: () => screen.end(),
    };
    screen.status(`${release}: starting`, []);
    try {
      const [result] = await runLineUp(lineUp, { ...asked, stop, screen: quiet });
      return result === undefined || result.steps.length === 0 ? null : { result, folder: runFolderOf(runName) };
    } catch (thrown) {
      if (thrown instanceof UnsuitableReleaseError) return { unfit: thrown.message };
      throw thrown;
    }
  }
}

function unsupportedRun(seed: number, reason: string): ReleaseRun {
  return { seed, answer: 'none', verdict: 'unsupported', reason, seconds: 0, source: 'played', report: null };
}
