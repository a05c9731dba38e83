import { test } from 'node:test';
import { diagnosePlantedFaults } from './planted-faults.fixture.ts';

test("the doctor names each fault first on Switchlab's own server", (t) => diagnosePlantedFaults(t, 'reference'));
