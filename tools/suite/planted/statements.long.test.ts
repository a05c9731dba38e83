import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Inconclusive } from '../../base/errors.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { plantedRunPrefix } from '../report/origin.ts';
import { readReport } from '../report/outputs/write.ts';
import { statementsOfRun } from '../report/statements/of-run.ts';
import { plantedDefects } from './planted-defect.ts';
import { runPlantedDefect } from './run-planted.ts';

// In the last two cases, the failing scenario is also tagged with a statement that the defect leaves true.
const cases = [
  ['min-in-sync-counts-connections', 'min-in-sync-ignores-learner', 'CTL-BRK-19', 'sends-ignore-learner', 'CTL-PAR-13'],
  ['epoch-file-path-ignored', 'epoch-file', 'CTL-BRK-12', 'id-and-role-from-controller', 'CTL-BRK-21'],
  [
    'lonely-controller-goes-on-leading',
    'isolated-leader-steps-down',
    'CTL-DEP-04',
    'embedded-controller',
    'CTL-DEP-01',
  ],
  [
    'last-slave-of-an-unseen-loss-stays-slave',
    'failover-after-controller-returns',
    'CTL-DEP-06',
    'traffic-without-controller',
    'CTL-RIP-01',
  ],
  ['old-master-takes-route-back', 'master-cut-from-controllers', 'CTL-REG-08', 'controller-as-namesrv', 'CTL-DEP-09'],
] as const;

for (const [name, failing, broken, passing, unrelated] of cases)
  test(`with the defect ${name}, only ${broken} does not hold, and ${unrelated} holds`, async (t) => {
    await runPlantedDefect(plantedDefects([name])[0]!, {
      target: 'reference',
      features: [failing, passing],
      skipsEndings: true,
      tags: null,
      seed: 1,
      parallel: null,
      stop: t.signal,
    });
    const { report } = readReport(runFolderOf(plantedRunPrefix + name));
    if (report.scenarios.filter(({ verdict }) => verdict !== 'inconclusive').length < 2)
      throw new Inconclusive('a scenario had no result in its first run');
    const judged = statementsOfRun(report).flatMap(({ statements }) => statements);
    const idsThat = (wanted: string) =>
      judged.filter(({ verdict }) => verdict === wanted).map(({ statement }) => statement.id);
    assert.deepEqual(idsThat('does not hold'), [broken]);
    assert.ok(idsThat('holds').includes(unrelated));
  });
