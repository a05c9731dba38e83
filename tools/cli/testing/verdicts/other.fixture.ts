import { campaignCases } from './campaign.fixture.ts';
import type { VerdictCase } from './case.fixture.ts';
import { matrixCases } from './matrix.fixture.ts';
import { operatingCases } from './operating.fixture.ts';
import { testingCases } from './testing.fixture.ts';
import { watchCases } from './watch.fixture.ts';

export const otherCases: readonly VerdictCase[] = [
  ...operatingCases,
  ...watchCases,
  ...matrixCases,
  ...campaignCases,
  ...testingCases,
];
