// `conformance --planted`: the mutation tests, with planted defects and with violations of the deployment guide.
import pMap from 'p-map';
import { SetupError } from '../../base/errors.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { exitCodeOf, type Outcome, worstOutcome } from '../../base/verdict.ts';
import { type PlantedDefect, plantedDefects, type PlantedServer } from '../../suite/planted/planted-defect.ts';
import {
  plantedDefectSetup,
  type PlantedOptions,
  type PlantedResult,
  renderPlantedResults,
  runPlantedDefect,
} from '../../suite/planted/run-planted.ts';
import { changedFiles } from '../../suite/planted/source-changes.ts';
import { runViolations } from '../../suite/planted/violations/run-violations.ts';
import { violationLine, violationScore } from '../../suite/planted/violations/summary.ts';
import { allViolations, isViolationSelected, type GuideViolation } from '../../suite/planted/violations/violation.ts';
import type { ViolationResult } from '../../suite/report/statements/violation-results.ts';
import { runMutants } from '../../suite/planted/mutants/run-mutants.ts';

const usualMutants = 40;

/**
 * Runs the mutation tests and returns the exit code.
 * @param names the defects and violations to plant, or empty for all. If it is empty and features or tags are given,
 * violations are left out, because each violation runs with its own scenarios
 */
export async function runMutationTests(names: readonly string[], options: PlantedOptions): Promise<number> {
  const { server, atATime } = plantedDefectSetup(options.target);
  if (names.some((name) => /^mutants\b/.test(name))) return await plantMutants(names.join(), server, options);
  const known = server === 'reference' ? allViolations() : [];
  const namesViolation = (name: string) => known.some((violation) => isViolationSelected(name, violation));
  const defectNames = names.filter((name) => !namesViolation(name));
  const misspelled = defectNames.find((name) => name.includes('/') && server === 'reference');
  if (misspelled !== undefined) throw unknownViolation(misspelled, known);
  const hasSelection = options.features.length > 0 || options.tags !== null;
  if (hasSelection && names.some(namesViolation))
    throw new SetupError('A violation runs with the scenarios of its statement: remove the features and --tags.');

  const isAll = names.length === 0;
  const defects = isAll || defectNames.length > 0 ? plantedDefects(defectNames, server) : [];
  const isWanted = (violation: GuideViolation) =>
    isAll ? !hasSelection : names.some((name) => isViolationSelected(name, violation));
  const violations = known.filter(isWanted);
  // Check that every violation can still be applied to the source, so that an outdated violation fails the command now,
  // not after the others have run.
  for (const violation of violations) changedFiles(violation);
  const ofDefects = await plantDefects(defects, atATime, options);
  const ofViolations = await plantViolations(violations, options);
  return exitCodeOf({ outcome: worstOutcome([...ofDefects, ...ofViolations].map(outcomeOf)) });
}

async function plantMutants(given: string, server: PlantedServer, options: PlantedOptions): Promise<number> {
  const [isValid, count = usualMutants] = /^mutants(?::([1-9]\d{0,2}))?$/.exec(given) ?? [];
  if (!isValid)
    throw new SetupError(
      `--planted ${given}: give "mutants" alone, or with a count from 1 to 999, such as mutants:10.`,
    );
  if (server !== 'reference')
    throw new SetupError('Mutants are planted only in the reference server: remove --target.');
  const { survivors, untraced } = await runMutants(Number(count), options, console.log);
  return exitCodeOf({ outcome: survivors > 0 ? 'failed' : untraced > 0 ? 'undecided' : 'passed' });
}

function outcomeOf({ outcome }: PlantedResult | ViolationResult): Outcome {
  if (outcome === 'inconclusive') return 'undecided';
  return ['noticed', 'detected', 'unobservable'].includes(outcome) ? 'passed' : 'failed';
}

function unknownViolation(name: string, known: readonly GuideViolation[]): SetupError {
  const names = known.map((violation) => violation.name);
  return new SetupError(`There is no violation "${name}".${didYouMean(name, names)} See docs/reference/violations.md.`);
}

async function plantDefects(
  defects: readonly PlantedDefect[],
  atATime: number,
  options: PlantedOptions,
): Promise<PlantedResult[]> {
  if (defects.length === 0) return [];
  const runOne = async (defect: PlantedDefect) => {
    const result = await runPlantedDefect(defect, options);
    console.log(`${result.outcome}  ${result.name} (${result.seconds} s)`);
    return result;
  };
  const results = await pMap(defects, runOne, { concurrency: atATime });
  console.log(`\n${renderPlantedResults(results)}`);
  return results;
}

async function plantViolations(
  violations: readonly GuideViolation[],
  options: PlantedOptions,
): Promise<ViolationResult[]> {
  if (violations.length === 0) return [];
  const results: ViolationResult[] = [];
  for await (const batch of runViolations(violations, options)) {
    for (const result of batch) console.log(violationLine(result));
    results.push(...batch);
  }
  console.log(`\n${violationScore(results)}`);
  return results;
}
