import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Inconclusive } from '../../base/errors.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { plantedRunPrefix } from '../report/origin.ts';
import { readReport } from '../report/outputs/write.ts';
import { statementsOfRun } from '../report/statements/of-run.ts';
import { plantedDefects } from './planted-defect.ts';
import { runPlantedDefect } from './run-planted.ts';

// The passing scenarios of each case test a statement that the defect leaves true. Such a statement is "not proven" if
// no planted violation of it is known to be detected.
const cases = [
  {
    name: 'min-in-sync-counts-connections',
    failing: 'min-in-sync-ignores-learner',
    broken: 'CTL-BRK-19',
    passing: ['sends-ignore-learner'],
    unrelated: 'CTL-PAR-13',
    expected: 'not proven',
  },
  {
    name: 'epoch-file-path-ignored',
    failing: 'epoch-file',
    broken: 'CTL-BRK-12',
    passing: ['id-and-role-from-controller', 'former-slave-elected'],
    unrelated: 'CTL-BRK-21',
    expected: 'holds',
  },
  {
    name: 'lonely-controller-goes-on-leading',
    failing: 'isolated-leader-steps-down',
    broken: 'CTL-DEP-04',
    passing: [
      'embedded-controller-replaces-master',
      'embedded-controllers-and-plain-namesrv',
      'controllers-form-group-after-restart',
    ],
    unrelated: 'CTL-DEP-01',
    expected: 'holds',
  },
  // In the last two cases, the failing scenario is also tagged with a statement that the defect leaves true.
  {
    name: 'last-slave-of-an-unseen-loss-stays-slave',
    failing: 'failover-after-controller-returns',
    broken: 'CTL-DEP-06',
    passing: ['traffic-without-controller'],
    unrelated: 'CTL-RIP-01',
    expected: 'not proven',
  },
  {
    name: 'old-master-takes-route-back',
    failing: 'master-cut-from-controllers',
    broken: 'CTL-REG-08',
    passing: ['controller-as-namesrv'],
    unrelated: 'CTL-DEP-09',
    expected: 'holds',
  },
];

for (const { name, failing, broken, passing, unrelated, expected } of cases)
  test(`with the defect ${name}, only ${broken} does not hold, and ${unrelated} is judged "${expected}"`, async (t) => {
    await runPlantedDefect(plantedDefects([name])[0]!, {
      target: 'reference',
      features: [failing, ...passing],
      skipsEndings: true,
      tags: null,
      seed: 1,
      parallel: null,
      stop: t.signal,
    });
    const { report } = readReport(runFolderOf(plantedRunPrefix + name));
    if (report.scenarios.filter(({ verdict }) => verdict !== 'inconclusive').length <= passing.length)
      throw new Inconclusive('a scenario had no result in its first run');
    const judged = statementsOfRun(report).flatMap(({ statements }) => statements);
    const idsThat = (wanted: string) =>
      judged.filter(({ verdict }) => verdict === wanted).map(({ statement }) => statement.id);
    assert.deepEqual(idsThat('does not hold'), [broken]);
    assert.ok(idsThat(expected).includes(unrelated));
  });
