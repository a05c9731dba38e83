import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInProcess } from '../testing/in-process.fixture.ts';

for (const [args, message] of [
  ['--simulated', /cannot be simulated.*--target 5\.5\.1/s],
  ['--simulated --target 4.9.7', /4\.9\.7/],
  ['--simulated --target 5.5.1 --fixes', /cannot apply Byteman rules/],
  ['--simulated --target 5.5.1 --replay absent.json', /absent\.json/],
  ['--simulated --target 5.5.1 --known-failing absent.txt', /absent\.txt/],
  ['--simulated --target 5.5.1 --faults single', /with --conf/],
  ['--simulated --target 5.5.1 --baseline 5.3.3', /needs --fail-on new/],
  ['--baseline 5.3.3', /need --simulated/],
  ['--faults ordinary', /need --simulated/],
  ['--replay 7', /need --simulated/],
] as const)
  test(`campaign ${args} is refused before anything starts`, async () => {
    const { exitCode, stderr } = await runInProcess('campaign.ts', args.split(' '));
    assert.match(stderr, message);
    assert.equal(exitCode, 3);
  });
