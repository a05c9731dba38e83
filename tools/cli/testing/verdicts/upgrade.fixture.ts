import type { VerdictCase } from './case.fixture.ts';

export const upgradeCases: readonly VerdictCase[] = [];
