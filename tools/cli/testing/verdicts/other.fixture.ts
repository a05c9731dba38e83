import type { VerdictCase } from './case.fixture.ts';

export const otherCases: readonly VerdictCase[] = [];
