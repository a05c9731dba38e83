import assert from 'node:assert/strict';
import { test } from 'node:test';
import { endingChoiceOf, endingChoices, scenarioLocationKey } from '../../lab/settings/endings.ts';
import { assignSameEnding } from '../conformance/selection/ending-plan.ts';
import { fixtureReport } from './fixture/run.ts';
import { replayCommand, replayRunCommand } from './replay.ts';

const report = fixtureReport([]);
const scenario = { id: 'a', uri: 'features/a.feature', line: 1 };

test('a scenario runs again with the ending that it had, or with none', () => {
  for (const plannedEnding of endingChoices) {
    assert.ok(replayCommand(report, { ...scenario, plannedEnding }).includes(` --ending ${plannedEnding} `));
    assert.equal(
      endingChoiceOf(assignSameEnding([scenario], plannedEnding)[scenarioLocationKey(scenario)]),
      plannedEnding,
    );
  }
  assert.match(replayCommand({ ...report, skipsEndings: true }, scenario), / --no-endings /);
});

test('a whole run is repeated with the options that decide its exit code', () => {
  assert.match(
    replayRunCommand({ ...report, skipsEndings: true, failOn: ['new', 'loss'], baseline: '/my runs/good' }),
    / --no-endings .* --fail-on new,loss --baseline '\/my runs\/good' /,
  );
});
