import { test } from 'node:test';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';
import { diagnosePlantedFaults } from './planted-faults.fixture.ts';

/** Findings to ignore: the release's known issues, one of which keeps consumer offsets from reaching slaves. */
const usual = /^(D19\/\S+|D56\/offsets) /;

test(
  'the doctor reports each planted fault as its top finding on Apache RocketMQ',
  { skip: await skipWithout('java', 'mvn') },
  (t) => diagnosePlantedFaults(t, 'apache:5.5.0', usual),
);
