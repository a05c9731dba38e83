// Runs the violations of the guide that lack a current result, and appends the results to `matrix/violations`.
//
//   node tools/dev/publish/record-violations.ts [--minutes 30] [names, as for --planted]
//
// Named violations run even if they have a result. No batch starts after `--minutes`, so the command can be repeated.
import { parseArgs } from 'node:util';
import { currentHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { hashOfViolation, runViolations } from '../../suite/planted/violations/run-violations.ts';
import { allViolations, isSelectedBy, type Violation } from '../../suite/planted/violations/violation.ts';
import { latestViolationResults, recordViolationResults } from '../../suite/report/statements/violation-results.ts';

const { values, positionals: names } = parseArgs({
  options: { minutes: { type: 'string', default: 'Infinity' } },
  allowPositionals: true,
});
const endMs = Date.now() + Number(values.minutes) * 60_000;
const hashes = (await currentHashes()).reference;
const recorded = latestViolationResults();

function lacksResult(violation: Violation): boolean {
  const result = recorded.get(violation.name);
  if (result?.hash !== hashOfViolation(violation)) return true;
  const detectedBy = Object.entries(result.detectedBy);
  return detectedBy.length > 0 && detectedBy.every(([id, hash]) => hashes.get(id) !== hash);
}

const isNamed = (violation: Violation) => names.some((name) => isSelectedBy(name, violation));
const wanted = allViolations().filter(names.length > 0 ? isNamed : lacksResult);
let left = wanted.length;
for await (const results of runViolations(wanted, { seed: 1, parallel: null, stop: new AbortController().signal })) {
  recordViolationResults(results);
  for (const { outcome, name } of results) console.log(`${outcome}  ${name}`);
  left -= results.length;
  if (Date.now() > endMs) break;
}
console.log(`${wanted.length - left} recorded, ${left} left.`);
