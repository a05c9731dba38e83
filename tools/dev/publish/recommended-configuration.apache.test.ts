import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { assertPrintedFilesWork, takenPort } from './recommended-configuration.fixture.ts';

const skip = (await skipWithout('java', 'mvn')) || (await takenPort());

test('the printed files do what the page says on Apache RocketMQ 5.5.1', { skip }, async () => {
  await assertPrintedFilesWork(parseTargets('apache:5.5.1').new);
});
