import { test } from 'node:test';
import { diagnosePlantedFaults } from './planted-faults.fixture.ts';

test('the doctor reports each planted fault as its top finding on the reference server', (t) =>
  diagnosePlantedFaults(t, 'reference'));
