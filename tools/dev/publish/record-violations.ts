// Plants and tests those violations of the deployment guide that lack a current result, and appends the results to
// `matrix/violations`.\n\n node tools/dev/publish/record-violations.ts [--minutes 30] [--undetected] [names, as for --planted]
//
// Named violations run even if they have a result. `--undetected` also reruns those that no scenario has detected. No
// batch starts after `--minutes`.
import { parseArgs } from 'node:util';
import { currentScenarioHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { lacksCurrentResult, runViolations } from '../../suite/planted/violations/run-violations.ts';
import { allViolations, isViolationSelected, type GuideViolation } from '../../suite/planted/violations/violation.ts';
import { latestViolationResults, recordViolationResults } from '../../suite/report/statements/violation-results.ts';

const { values, positionals: names } = parseArgs({
  options: { minutes: { type: 'string', default: 'Infinity' }, undetected: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const endMs = Date.now() + Number(values.minutes) * 60_000;
const hashes = (await currentScenarioHashes()).reference;
const recorded = latestViolationResults();

const isNamed = (violation: GuideViolation) => names.some((name) => isViolationSelected(name, violation));
const isOpen = (violation: GuideViolation) =>
  lacksCurrentResult(violation, recorded, hashes) ||
  (values.undetected && !['detected', 'unobservable'].includes(recorded.get(violation.name)!.outcome));
const wanted = allViolations().filter(names.length > 0 ? isNamed : isOpen);
let left = wanted.length;
for await (const results of runViolations(wanted, { seed: 1, parallel: null, stop: new AbortController().signal })) {
  recordViolationResults(results);
  for (const { outcome, name } of results) console.log(`${outcome}  ${name}`);
  left -= results.length;
  if (Date.now() > endMs) break;
}
console.log(`${wanted.length - left} recorded, ${left} left.`);
