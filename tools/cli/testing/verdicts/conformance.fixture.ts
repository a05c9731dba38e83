import type { VerdictCase } from './case.fixture.ts';

export const conformanceCases: readonly VerdictCase[] = [];
