import { test } from 'node:test';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';
import { diagnosePlantedFaults } from './planted-faults.fixture.ts';

/** The known issues of the release. One of them keeps consumer offsets from reaching slaves. */
const usual = /^(D19\/\S+|D56\/offsets) /;

test('the doctor names each fault first on Apache RocketMQ', { skip: await skipWithout('java', 'mvn') }, (t) =>
  diagnosePlantedFaults(t, 'apache:5.5.0', usual),
);
