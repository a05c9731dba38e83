import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { assertDrillFindsLoss } from './drill.fixture.ts';

const skip = await skipWithout('java', 'mvn');

test('the probe reports the messages that a failover of Apache RocketMQ lost', { skip }, () =>
  assertDrillFindsLoss('apache:5.5.1'),
);
