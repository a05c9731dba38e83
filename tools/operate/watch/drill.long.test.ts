import { test } from 'node:test';
import { assertDrillFindsLoss } from './drill.fixture.ts';

test('the probe reports the messages that a failover lost', () => assertDrillFindsLoss('reference'));
